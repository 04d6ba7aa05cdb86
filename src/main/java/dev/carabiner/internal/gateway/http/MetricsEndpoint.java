package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.gateway.MetricsPage;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.MIMEHeader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Responds to {@code GET /metrics}. */
public final class MetricsEndpoint {
    /**
     * Less than the ten seconds that Prometheus waits, so that a member in trouble can still report
     * an error itself.
     */
    private static final long TIMEOUT_SECONDS = 5;

    private static final String PLAIN = "text/plain";
    private static final String OPEN_METRICS = "application/openmetrics-text";

    private final MetricsPage page;
    private final Supplier<GatewayGauges> levels;

    public MetricsEndpoint(MetricsPage page, Supplier<GatewayGauges> levels) {
        this.page = page;
        this.levels = levels;
    }

    void respond(AdmittedRequest request) {
        var _ = request.sender().requireCaller(); // Any valid caller: metrics contain no lock names.
        Exchange exchange = request.exchange();
        page.write(preferred(request.context().parsedHeaders().accept()), levels.get())
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onSuccess(text -> respond(exchange, text))
                .onFailure(cause -> exchange.fail(new OperationFailure(
                        ErrorCode.UNAVAILABLE, "the metrics could not be collected: " + cause.getMessage())));
    }

    /** Chooses OpenMetrics only if the client names it, and does not rank plain text higher. */
    private static String preferred(List<MIMEHeader> accepted) {
        float open = weight(accepted, OPEN_METRICS).orElse(0f);
        float plain = weight(accepted, PLAIN)
                .or(() -> weight(accepted, "text/*"))
                .or(() -> weight(accepted, "*/*"))
                .orElse(0f);
        return open > 0 && open >= plain ? OPEN_METRICS : PLAIN;
    }

    /** The highest {@code q} of a media range, which Prometheus names once for each version. */
    private static Optional<Float> weight(List<MIMEHeader> accepted, String range) {
        return accepted.stream()
                .filter(one -> one.value().strip().equalsIgnoreCase(range))
                .map(MIMEHeader::weight)
                .max(Float::compare);
    }

    private static void respond(Exchange exchange, MetricsPage.Text text) {
        HttpServerResponse response = exchange.request().response();
        if (response.ended() || response.closed()) {
            return;
        }
        Buffer bytes = Buffer.buffer(text.body());
        response.putHeader("Content-Type", text.contentType())
                .putHeader("Content-Length", Integer.toString(bytes.length()))
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff");
        exchange.end(bytes);
    }
}
