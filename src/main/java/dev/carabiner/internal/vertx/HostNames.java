package dev.carabiner.internal.vertx;

import io.netty.resolver.HostsFileEntriesProvider;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.resolver.NameResolver;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Resolves host names as the application has configured that for its Vert.x, but past its cache. Vert.x
 * reads the hosts file only once, and keeps an answer of DNS for its TTL, which is 10 minutes in Docker.
 */
public final class HostNames {
    /** How long to wait for a fresh answer before a cached one will do. */
    private static final Duration FRESH_TIMEOUT = Duration.ofMillis(500);

    private HostNames() {}

    /**
     * Returns all IP addresses of a host, the preferred one first. Completes on {@code context}.
     *
     * <p>The lookup starts on an internal worker of Vert.x, which the application's blocking code
     * cannot occupy: it reads the hosts file, and with {@code vertx.disableDnsResolver} it blocks.
     *
     * @param host a name, or an IP address without brackets
     */
    public static Future<List<String>> resolveAll(Context context, String host) {
        ContextInternal caller = (ContextInternal) context;
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return caller.succeededFuture(List.of(host));
        }
        try {
            return caller.executeBlockingInternal(() -> lookUp(caller.owner(), host))
                    .compose(Function.identity());
        } catch (RejectedExecutionException closed) {
            return caller.failedFuture(closed);
        }
    }

    private static Future<List<String>> lookUp(VertxInternal vertx, String host) throws IOException {
        // The resolver knows only the first line that a hosts file has for a name.
        List<InetAddress> listed = listed(hostsFile(vertx), host);
        // Asked each time, so that its cache is filled when DNS fails.
        Future<List<InetSocketAddress>> cached = vertx.nameResolver().resolveAll(host);
        return resolveAfresh(vertx, host).recover(failure -> cached).map(found -> {
            List<InetAddress> resolved =
                    found.stream().map(InetSocketAddress::getAddress).toList();
            return Stream.concat(resolved.stream(), listed.containsAll(resolved) ? listed.stream() : Stream.empty())
                    .distinct()
                    .map(NetUtil::toAddressString)
                    .toList();
        });
    }

    private static Future<List<InetSocketAddress>> resolveAfresh(VertxInternal vertx, String host) {
        NameResolver resolver;
        try {
            resolver = new NameResolver(vertx, vertx.nameResolver().options());
        } catch (VertxException noHostsFile) {
            return Future.failedFuture(noHostsFile);
        }
        return resolver.resolveAll(host)
                .timeout(FRESH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                // The resolver's own close would leave a listener on the event loop.
                .andThen(ended -> resolver.nettyAddressResolverGroup().close());
    }

    private static HostsFileEntriesProvider hostsFile(VertxInternal vertx) throws IOException {
        AddressResolverOptions options = vertx.nameResolver().options();
        HostsFileEntriesProvider.Parser parser = HostsFileEntriesProvider.parser();
        if (options.getHostsPath() != null) {
            return parser.parseSilently(vertx.fileResolver().resolve(options.getHostsPath()));
        }
        return options.getHostsValue() == null
                ? parser.parseSilently()
                : parser.parse(new StringReader(options.getHostsValue().toString()));
    }

    private static List<InetAddress> listed(HostsFileEntriesProvider hosts, String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return Stream.of(hosts.ipv4Entries(), hosts.ipv6Entries())
                .flatMap(entries -> entries.getOrDefault(name, List.of()).stream())
                .toList();
    }
}
