package dev.carabiner;

import static dev.carabiner.HttpMember.errorCode;
import static dev.carabiner.HttpMember.settled;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;

/** A lease that must outlast whatever a test does to the members. */
public record StandingLease(String lock, long token) {
    private static final String ID = "standing";

    public static StandingLease acquire(HttpMember member, String lock) {
        return new StandingLease(lock, member.acquire(lock, ID));
    }

    /** Asserts that a rival is refused, and that the holder renews with its token. */
    public void assertHeldAt(HttpMember member) {
        JsonObject rival = settled(() -> member.post(lock, "acquire", "rival"));
        assertThat(errorCode(rival)).as("the rival gets %s", rival).isEqualTo("held");
        JsonObject holder = settled(() -> member.post(lock, "renew", ID));
        assertThat(holder.getLong("token")).as("the holder gets %s", holder).isEqualTo(token);
    }

    /** Releases this lease, and asserts that the next one has a greater token. */
    public void assertSucceededAt(HttpMember member) {
        assertThat(errorCode(settled(() -> member.post(lock, "release", ID)))).isEmpty();
        assertThat(member.acquire(lock, "successor")).isGreaterThan(token);
    }
}
