package dev.carabiner.internal.observe;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.Gateway;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.member.MemberStats;
import dev.carabiner.released.Surface;
import io.vertx.core.Future;
import java.util.Set;

/** Lists Carabiner's own metrics with their types and labels, from a real metrics page. */
public final class MetricSurface {
    /** The values of these labels may change with any release. */
    private static final Set<String> VARYING = Set.of("le", "version");

    private MetricSurface() {}

    public static void addTo(Surface surface) {
        Exposition page = page();
        for (Exposition.Sample sample : page.samples) {
            String family = page.family(sample);
            if (family.startsWith("carabiner_")) {
                String name = "metric " + family;
                surface.add(name, page.types.getOrDefault(family, "untyped"));
                sample.labels().forEach((label, value) -> {
                    surface.add(name, "label " + label);
                    if (!VARYING.contains(label)) {
                        surface.add(name, label + "=" + value);
                    }
                });
            }
        }
    }

    private static Exposition page() {
        Observation observation = Observation.begin("1");
        try {
            // These counters are registered on first use.
            observation.gateways().responded(200);
            for (ErrorCode code : ErrorCode.values()) {
                observation.gateways().refused(Gateway.HTTP, code);
            }
            MemberStats stats = MemberStats.UNKNOWN;
            return Exposition.parse(observation
                    .watch(() -> Future.succeededFuture(stats))
                    .metrics()
                    .orElseThrow()
                    .write("", new GatewayGauges(0, 0, 0))
                    .result()
                    .body());
        } finally {
            observation.close();
        }
    }
}
