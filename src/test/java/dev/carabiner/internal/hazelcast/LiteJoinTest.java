package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

class LiteJoinTest {
    private final Config config = new Config();
    private final Promise<Void> start = Promise.promise();

    @Test
    void around_aLiteMemberOfTheApplication_changesNothing() {
        config.setLiteMember(true);

        Future<Void> started = LiteJoin.around(config, start::future);
        assertThat(config.getListenerConfigs()).isEmpty();
        start.complete();

        assertThat(started.succeeded()).isTrue();
        assertThat(config.isLiteMember()).isTrue();
        assertThat(config.getMemberAttributeConfig().getAttributes()).isEmpty();
    }

    @Test
    void around_aStartThatFails_leavesADataMemberForTheNextAttempt() {
        Future<Void> started = LiteJoin.around(config, start::future);
        assertThat(config.isLiteMember()).isTrue();
        start.fail("no free port");

        assertThat(started.cause()).hasMessage("no free port");
        assertThat(config.isLiteMember()).isFalse();
        assertThat(config.getListenerConfigs()).isEmpty();
    }
}
