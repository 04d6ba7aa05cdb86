package dev.carabiner.internal.hazelcast;

import java.util.List;
import java.util.Optional;

/**
 * Refuses a module path that hides packages which a member uses. The member would start, and fail
 * at its first lock or request.
 */
final class ModuleAccess {
    private static final String EXPORTS = "--add-exports";
    private static final String OPENS = "--add-opens";

    /** The page "The cluster manager" lists the same. */
    static final List<Need> NEEDS = List.of(
            new Need(EXPORTS, "io.vertx.core", "io.vertx.core.eventbus.impl"),
            new Need(EXPORTS, "io.vertx.core", "io.vertx.core.http.impl"),
            new Need(EXPORTS, "io.vertx.core", "io.vertx.core.impl"),
            new Need(EXPORTS, "io.vertx.core", "io.vertx.core.net.impl"),
            new Need(OPENS, "io.vertx.core", "io.vertx.core.eventbus.impl.clustered"),
            new Need(EXPORTS, "io.vertx.clustermanager.hazelcast", "io.vertx.spi.cluster.hazelcast.impl"),
            new Need(EXPORTS, "io.vertx.auth.common", "io.vertx.ext.auth.impl.jose"));

    /** A package of another module, and the flag of {@code java} that shows it. */
    record Need(String option, String module, String packageName) {
        String flag(String reader) {
            return option + " " + module + "/" + packageName + "=" + reader;
        }

        private boolean isDeniedTo(Module reader) {
            return Optional.ofNullable(reader.getLayer())
                    .orElse(ModuleLayer.boot())
                    .findModule(module)
                    .filter(owner -> option.equals(OPENS)
                            ? !owner.isOpen(packageName, reader)
                            : !owner.isExported(packageName, reader))
                    .isPresent();
        }
    }

    private ModuleAccess() {}

    /** @throws IllegalStateException with the flags that are missing */
    static void check() {
        Module own = ModuleAccess.class.getModule();
        List<String> missing = NEEDS.stream()
                .filter(need -> need.isDeniedTo(own))
                .map(need -> need.flag(own.isNamed() ? own.getName() : "ALL-UNNAMED"))
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException("module path: hides packages that Carabiner uses (expected: java "
                    + String.join(" ", missing) + ")");
        }
    }
}
