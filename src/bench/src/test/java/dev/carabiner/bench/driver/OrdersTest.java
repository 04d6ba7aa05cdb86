package dev.carabiner.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.member.Software;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OrdersTest {
    @Test
    void follow_settingThatCannotBeUsed_saysWhy() throws Exception {
        assertThat(answer(Software.CARABINER.order(Map.of("cluster.port", "x"), 1)))
                .isEqualTo("answer {\"failure\":\"cluster.port: x (expected: 0 to 65535)\"}");
    }

    @Test
    void follow_workBeforeTheStart_fails() throws Exception {
        assertThat(answer(Api.GET_LOCK.separate(1))).isEqualTo("answer {\"failure\":\"not started\"}");
    }

    @Test
    void reason_isOneLine_evenWithoutAMessage() {
        assertThat(Orders.reason(new IOException("first\nsecond"))).isEqualTo("first");
        assertThat(Orders.reason(new IOException())).isEqualTo("java.io.IOException");
    }

    private static String answer(JsonObject order) throws IOException, InterruptedException {
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        Orders.follow(new BufferedReader(new StringReader(order.encode() + "\n")), answers::add, Software::start);
        return String.valueOf(answers.poll(10, TimeUnit.SECONDS));
    }
}
