package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.access.Authenticator;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.access.Subject;
import dev.carabiner.internal.gateway.Gateway;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.GatewayObserver;
import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.RequestAuthenticator;
import dev.carabiner.internal.gateway.eventbus.EventBusGateway;
import dev.carabiner.internal.gateway.http.Contract;
import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.gateway.http.Health;
import dev.carabiner.internal.gateway.http.MetricsEndpoint;
import dev.carabiner.internal.gateway.limits.AcceptLimit;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ConnectionLimiter;
import dev.carabiner.internal.gateway.limits.ReadPacer;
import dev.carabiner.internal.gateway.limits.ReceivedBytes;
import dev.carabiner.internal.gateway.limits.RequestBudget;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.ws.SocketTimeouts;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.tls.CertificateWatch;
import dev.carabiner.internal.vertx.Channels;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.LoopDelay;
import dev.carabiner.internal.vertx.VertxTimers;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.ext.web.Router;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the gateways of a member: its own HTTP server, unless it has none, and the event bus. Builds
 * the routers that applications mount in their servers.
 */
final class GatewaysVerticle extends VerticleBase {
    /** How many unread bytes of one connection the operating system keeps. */
    private static final int SOCKET_BUFFER_LIMIT = 128 << 10;

    private final Operations operations;
    private final Readiness readiness;
    private final GatewaySettings settings;
    private final GatewayInstrumentation watch;
    private final ConnectionLimiter limiter;
    private final ClientRates rates;
    private final ResponseBudget budget;
    private final WebGateways web;
    private final RequestBudget requests =
            new RequestBudget(Runtime.getRuntime().maxMemory() / 8);
    private final ReadPacer reads = new ReadPacer(System::nanoTime, requests::isOverdrawn);
    private final GatewayTls tls = new GatewayTls();

    // Written once, when the verticle starts.
    private volatile OptionalInt actualPort = OptionalInt.empty();
    private volatile @Nullable Routers routers;

    // Owned by this verticle's event loop; present once the verticle has started.
    private Optional<Open> open = Optional.empty();

    /** What start opens besides the gateways of the contexts. */
    private record Open(EventBusGateway bus, Optional<HttpServer> server) {}

    /** What every router is built of. */
    private record Routers(GatewayRouter router, Authenticator authenticator) {}

    /** What the member's own server responds with. */
    private record OwnRoutes(RequestFilter filter, Router router) {}

    GatewaysVerticle(
            Operations operations,
            Readiness readiness,
            GatewaySettings settings,
            SocketTimeouts times,
            GatewayInstrumentation watch,
            ResponseBudget budget) {
        this.budget = budget;
        this.watch = watch;
        this.operations = operations;
        this.readiness = readiness;
        this.settings = settings;
        this.limiter = new ConnectionLimiter(settings.connections());
        this.rates = new ClientRates(settings.rate(), settings.subjectRate());
        this.web = new WebGateways(settings, times, rates, budget, observed(Gateway.HTTP), observed(Gateway.WEBSOCKET));
    }

    OptionalInt actualPort() {
        return actualPort;
    }

    /** Builds a router for the server of an application. May be called from any context. */
    Router router(Function<Authenticator, RequestAuthenticator> callers) {
        Routers opened = Objects.requireNonNull(routers, "not started");
        return opened.router.build(filter(callers.apply(opened.authenticator), Optional.empty()));
    }

    @Override
    public Future<?> start() {
        return Authenticator.open(vertx, settings.auth())
                .compose(authenticator -> vertx.executeBlocking(() -> buildRoutes(authenticator), false))
                .compose(this::open);
    }

    /** Runs on a worker: it reads the contract from the jar, and loads hundreds of classes. */
    private OwnRoutes buildRoutes(Authenticator authenticator) {
        Optional<MetricsEndpoint> metrics = watch.metrics()
                .map(page -> new MetricsEndpoint(
                        page, () -> new GatewayGauges(limiter.open(), web.openSockets(), budget.usedBytes())));
        GatewayRouter router = new GatewayRouter(vertx, Contract.load(), web, new Health(readiness), metrics);
        routers = new Routers(router, authenticator);
        RequestFilter filter = filter(new RequestAuthenticator(authenticator), Optional.of(limiter));
        return new OwnRoutes(filter, router.build(filter));
    }

    @SuppressWarnings("ReferenceEquality")
    private Future<?> open(OwnRoutes routes) {
        web.open(limiter);
        Caller cluster = Caller.inside(settings.auth(), Subject.CLUSTER, "event bus");
        return listen(routes)
                .compose(server -> EventBusGateway.open(vertx, observed(Gateway.BUS), cluster)
                        .map(bus -> {
                            if (watch.observer() != GatewayObserver.NONE) {
                                LoopDelay.measure(new VertxTimers(vertx), watch.observer()::loopDelay);
                            }
                            open = Optional.of(new Open(bus, server));
                            return bus;
                        }));
    }

    private Future<Optional<HttpServer>> listen(OwnRoutes routes) {
        if (settings.port().isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return settings.guard()
                .tls()
                .map(files -> tls.use(vertx, files.identity()))
                .orElseGet(Future::succeededFuture)
                .compose(secured ->
                        Ports.listen(settings, settings.port().getAsInt(), () -> server(routes.filter, routes.router)))
                .map(server -> {
                    actualPort = OptionalInt.of(server.actualPort());
                    settings.guard().tls().ifPresent(this::watch);
                    return Optional.of(server);
                });
    }

    private RequestFilter filter(RequestAuthenticator authenticator, Optional<ConnectionLimiter> own) {
        return new RequestFilter(settings, rates, budget, watch.observer(), authenticator, own);
    }

    @Override
    public Future<?> stop() {
        if (open.isEmpty()) {
            return Future.succeededFuture();
        }
        Open gateways = open.get();
        // Some of these futures complete on other threads, but only this event loop may
        // touch the limiter.
        Promise<Void> closed = Contexts.promise(context);
        Future.join(gateways.bus.close(), web.close()).<Void>mapEmpty().onComplete(closed);
        return closed.future()
                .eventually(() -> Future.join(
                        gateways.server.map(HttpServer::close).orElseGet(Future::succeededFuture),
                        limiter.closeAll(System.nanoTime())));
    }

    private ObservedOperations observed(Gateway gateway) {
        return ObservedOperations.behind(gateway, operations, watch.observer());
    }

    private void watch(GatewaySecurity.Tls given) {
        CertificateWatch certificates =
                new CertificateWatch(vertx, given.files(), given.identity(), fresh -> tls.use(vertx, fresh));
        certificates.tick();
        vertx.setPeriodic(given.checkInterval().toMillis(), id -> certificates.tick());
    }

    private HttpServer server(RequestFilter filter, Router router) {
        HttpServerOptions options = new HttpServerOptions()
                .setHttp2ClearTextEnabled(false) // This port needs no feature of HTTP/2, so leave the protocol out.
                // The default would begin a trace for each health probe and scrape.
                .setTracingPolicy(TracingPolicy.PROPAGATE)
                .setMaxInitialLineLength(RequestFilter.REQUEST_LINE_LIMIT)
                .setMaxHeaderSize(settings.headers())
                .setMaxWebSocketFrameSize(settings.frame())
                .setMaxWebSocketMessageSize(settings.frame())
                .setWebSocketClosingTimeout(2)
                // A small compressed frame can expand to a very large one.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false);
        return vertx.createHttpServer(options)
                .connectionHandler(this::opened)
                .invalidRequestHandler(filter::refuseUnreadable)
                .requestHandler(router);
    }

    /** Runs before the connection reads anything. */
    private void opened(HttpConnection connection) {
        ChannelHandlerContext handler = Channels.of(connection);
        // Vert.x has one option for this and the size of a read. A buffer that small loses what has arrived.
        Channels.setSocketBuffer(connection, SOCKET_BUFFER_LIMIT);
        AcceptLimit.install(handler.channel(), settings.connections() + 2 * ConnectionLimiter.REFUSAL_LIMIT);
        ReceivedBytes received = ReceivedBytes.install(handler, requests);
        reads.pace(handler.channel(), received::isNew, received::isLight);
        if (settings.guard().tls().isPresent()) {
            tls.secure(handler.channel());
            connection.exceptionHandler(broken -> {}); // Vert.x would log each handshake that fails.
        }
        limiter.opened(connection, System.nanoTime());
    }
}
