package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which warnings of Hazelcast stay. {@code QuietLogIT} shows that Hazelcast words them so. */
final class QuietLibrariesTest {
    private final Logger logger = Logger.getLogger("com.hazelcast.internal.cluster.impl.MembershipManager");
    private final AtomicLong nanos = new AtomicLong();
    private final QuietLibraries quiet = new QuietLibraries(nanos::get);

    @BeforeEach
    void announce() {
        quiet.open();
        quiet.heard(Map.of("hazelcast", "10.0.0.2:570", "stopping", "finished"));
    }

    @AfterEach
    void close() {
        quiet.close();
    }

    private boolean isLogged(Level level, String about) {
        return logger.getFilter().isLoggable(new LogRecord(level, "[10.0.0.1]:5701 [shop] [5.7.0] " + about));
    }

    private boolean isSuspicionLogged(String address) {
        return isLogged(Level.WARNING, "Member " + address + " - 1 is suspected to be dead");
    }

    @Test
    void announcement_lowersOnlyTheSuspicionOfThatMember() {
        assertThat(isSuspicionLogged("[10.0.0.2]:570")).isFalse();

        assertThat(isSuspicionLogged("[10.0.0.2]:5701")).isTrue();
        assertThat(isSuspicionLogged("[10.0.0.3]:570")).isTrue();
        assertThat(isLogged(Level.WARNING, "Not removing Member [10.0.0.2]:570"))
                .isTrue();
        assertThat(isLogged(Level.SEVERE, "Member [10.0.0.2]:570 - 1 is suspected to be dead"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "spi.impl.operationservice.OperationService, Member %s - 1 has left cluster!",
        "spi.impl.operationservice.impl.InvokeOnPartitions, Member %s - 1 has left cluster!",
        "spi.impl.operationservice.OperationService, 'Not Member! target: %s, partitionId: -1'",
        "spi.impl.operationservice.impl.InvokeOnPartitions, 'Not Member! target: %s, partitionId: -1'",
        "spi.impl.operationservice.impl.InvokeOnPartitions, Packet not sent to -> %s",
        "spi.impl.operationservice.impl.InvokeOnPartitions, Member: 1 with address: %s has left the cluster.",
        "spi.impl.operationservice.impl.OutboundResponseHandler, Cannot send response: true to %s. Operation{}",
        "spi.impl.operationservice.impl.InboundResponseHandler, No Invocation found for response sent from %s",
        "internal.partition.InternalPartitionService, This is the master node and received a table from %s."
    })
    void announcement_lowersTheWarningsOfCallsUnderWay(String source, String message) {
        Logger calls = Logger.getLogger("com.hazelcast." + source);
        String left = "[10.0.0.1]:5701 [shop] [5.7.0] " + message;

        assertThat(calls.getFilter()).isNotNull();
        assertThat(calls.getFilter().isLoggable(new LogRecord(Level.WARNING, left.formatted("[10.0.0.2]:570"))))
                .isFalse();
        assertThat(calls.getFilter().isLoggable(new LogRecord(Level.WARNING, left.formatted("[10.0.0.3]:570"))))
                .isTrue();
    }

    @Test
    void announcement_endsWithItsTime() {
        nanos.set(QuietLibraries.END_TIMEOUT.toNanos());

        assertThat(isSuspicionLogged("[10.0.0.2]:570")).isTrue();
    }

    @Test
    void announcement_endsWithANewLifeAtTheAddress() {
        quiet.heard(Map.of("hazelcast", "10.0.0.2:570"));

        assertThat(isSuspicionLogged("[10.0.0.2]:570")).isTrue();
    }
}
