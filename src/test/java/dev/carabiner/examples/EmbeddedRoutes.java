package dev.carabiner.examples;

import dev.carabiner.Carabiner;
import dev.carabiner.Identity;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.AuthenticationHandler;
import java.util.Optional;

/**
 * The server of an application, with Carabiner below {@code /coordination}. The application
 * authenticates its users; each may hold locks whose names begin with the user's own name.
 */
public final class EmbeddedRoutes extends VerticleBase {
    private final Carabiner carabiner;
    private final AuthenticationHandler authentication;
    private final int port;

    public EmbeddedRoutes(Carabiner carabiner, AuthenticationHandler authentication, int port) {
        this.carabiner = carabiner;
        this.authentication = authentication;
        this.port = port;
    }

    @Override
    public Future<HttpServer> start() {
        Router router = Router.router(vertx);
        router.get("/").handler(context -> context.end("the application"));
        router.route("/coordination/*").handler(authentication);
        router.route("/coordination/*")
                .subRouter(carabiner.router(context -> Optional.ofNullable(context.user())
                        .map(user -> Identity.of(
                                user.subject(), "lock:read", "ring:read", "lock:write:" + user.subject() + "/"))));
        return vertx.createHttpServer().requestHandler(router).listen(port, "127.0.0.1");
    }
}
