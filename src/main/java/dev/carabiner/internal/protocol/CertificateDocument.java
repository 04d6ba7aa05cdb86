package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonObject;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * A certificate or CA that a member uses.
 *
 * @param setting that names its file
 */
public record CertificateDocument(String setting, String subject, String serial, Instant begins, Instant ends) {
    private static final Duration WARNING_PERIOD = Duration.ofDays(30);

    public static CertificateDocument of(String setting, X509Certificate certificate) {
        return new CertificateDocument(
                setting,
                certificate.getSubjectX500Principal().getName(),
                certificate.getSerialNumber().toString(16),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    public static CertificateDocument parse(JsonObject json) {
        return new CertificateDocument(
                json.getString("setting"),
                json.getString("subject"),
                json.getString("serial"),
                json.getInstant("begins"),
                json.getInstant("ends"));
    }

    /** Whether it is in its last 30 days, or in the last quarter of a shorter life. The alert has the same rule. */
    public boolean endsSoon(Instant now) {
        Duration left = Duration.between(now, ends);
        return left.compareTo(WARNING_PERIOD) < 0
                && left.compareTo(Duration.between(begins, ends).dividedBy(4)) < 0;
    }

    public JsonObject toJson() {
        return JsonObject.of("setting", setting, "subject", subject, "serial", serial)
                .put("begins", begins.toString())
                .put("ends", ends.toString());
    }
}
