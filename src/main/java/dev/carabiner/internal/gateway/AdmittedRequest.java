package dev.carabiner.internal.gateway;

import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One HTTP request that has passed the {@code RequestFilter}, on its way through the router.
 *
 * @param target the target as the client sent it, below the path at which the router is mounted.
 *     Routes take names from it, never from the context, whose paths are normalised
 * @param base the path of the router as clients see it, without a slash at the end
 * @param rates has counted the request already, unless it is one of {@link RenewalsAndReleases}
 */
public record AdmittedRequest(
        RoutingContext context,
        RawTarget target,
        ClientSide client,
        Sender sender,
        String base,
        ClientRates rates,
        Exchange exchange) {
    private static final String KEY = AdmittedRequest.class.getName();
    private static final Pattern HOST = Pattern.compile("[\\w.:\\[\\]-]+");

    /** Admits the request: the routes that follow can find it in its context. */
    public static void admit(
            RoutingContext context,
            RawTarget target,
            ClientSide client,
            Sender sender,
            String base,
            ClientRates rates,
            ResponseBudget budget) {
        Exchange exchange = new Exchange(context.request(), target.query(), budget);
        context.put(KEY, new AdmittedRequest(context, target, client, sender, base, rates, exchange));
    }

    /** Returns whether a request has been admitted in this context. */
    public static boolean isAdmitted(RoutingContext context) {
        return context.get(KEY) != null;
    }

    /** Returns the request that was admitted in this context. */
    static AdmittedRequest of(RoutingContext context) {
        return Objects.requireNonNull(context.get(KEY), "a request that no check has admitted");
    }

    public HttpServerRequest request() {
        return exchange.request();
    }

    /** Returns the scheme, host and port by which the client has reached the gateway, if it names a plain host. */
    public Optional<String> origin() {
        return client.host()
                .or(() -> Optional.ofNullable(request().authority()).map(Object::toString))
                .filter(HOST.asMatchPredicate())
                .map(host -> (client.secure() ? "https://" : "http://") + host);
    }

    /** Sets what to do if the client disconnects before it has its response. */
    public void whenGone(Runnable action) {
        // Not response.closeHandler: a response has only one, and the router uses it.
        context.addEndHandler(over -> {
            if (over.failed()) {
                action.run();
            }
        });
    }
}
