package dev.carabiner.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.BlockingClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedMembers.class)
final class HourlyReportIT {
    @Test
    void run_byClientsThatEachEndBeforeTheNextBegins_writesOneReport(ThreeMembers members) throws InterruptedException {
        List<Long> reports = new ArrayList<>();

        for (String url : members.urls()) {
            try (BlockingClient client = BlockingClient.connect(url)) {
                HourlyReport.run(client.locks(), reports::add);
            }
        }

        assertThat(reports).hasSize(1);
    }
}
