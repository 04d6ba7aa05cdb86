package dev.carabiner.internal.settings;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Recognises the environment variables that a platform sets for its own services, under names that
 * settings have as well.
 *
 * <p>Kubernetes tells every container of a namespace where its services are. A service called
 * {@code carabiner-http} becomes {@code CARABINER_HTTP_PORT=tcp://10.96.0.12:8080}. Container links
 * of Docker do the same, and add {@code CARABINER_HTTP_NAME=/app/carabiner-http}. The other
 * variables of both, such as {@code CARABINER_HTTP_SERVICE_HOST}, have names that no setting has.
 */
final class ServiceVariables {
    private static final String PORT = "_PORT";
    private static final String NAME = "_NAME";
    private static final Pattern ADDRESS = Pattern.compile("(?:tcp|udp|sctp)://.*");
    private static final Pattern LINK = Pattern.compile("/[^/]+/[^/]+");

    private ServiceVariables() {}

    /** Whether the platform has set this variable, and not the user. */
    static boolean contain(String variable, Map<String, String> environment) {
        String value = environment.getOrDefault(variable, "");
        if (variable.endsWith(PORT)) {
            return ADDRESS.matcher(value).matches();
        }
        // A user may set a member's name while a service of the same prefix exists, so check the
        // value too.
        return variable.endsWith(NAME)
                && LINK.matcher(value).matches()
                && contain(variable.substring(0, variable.length() - NAME.length()) + PORT, environment);
    }
}
