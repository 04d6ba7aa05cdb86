package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.ws.ReadBackpressure.Reason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadBackpressureTest {
    private final List<String> done = new ArrayList<>();
    private Runnable onResume = () -> {};
    private final ReadBackpressure backpressure = new ReadBackpressure(() -> done.add("pause"), () -> {
        done.add("resume");
        onResume.run();
    });

    @Test
    void hold_forTwoReasons_pausesOnceAndResumesWithTheLast() {
        backpressure.hold(Reason.TOO_FAST);
        backpressure.hold(Reason.RESPONSES_UNREAD);
        backpressure.hold(Reason.TOO_FAST);
        backpressure.release(Reason.TOO_FAST);
        assertThat(done).containsExactly("pause");
        assertThat(backpressure.isHeld()).isTrue();

        backpressure.release(Reason.RESPONSES_UNREAD);
        assertThat(done).containsExactly("pause", "resume");
        assertThat(backpressure.isHeld()).isFalse();
    }

    @Test
    void release_ofWhatWasNotHeld_doesNothing() {
        backpressure.release(Reason.TOO_FAST);
        assertThat(done).isEmpty();

        backpressure.hold(Reason.RESPONSES_UNREAD);
        backpressure.release(Reason.TOO_FAST);
        assertThat(done).containsExactly("pause");
    }

    @Test
    void resume_mayHoldAgain() {
        onResume = () -> backpressure.hold(Reason.TOO_FAST);
        backpressure.hold(Reason.IN_FLIGHT_FULL);
        backpressure.release(Reason.IN_FLIGHT_FULL);

        assertThat(done).containsExactly("pause", "resume", "pause");
        assertThat(backpressure.isHeld()).isTrue();
    }
}
