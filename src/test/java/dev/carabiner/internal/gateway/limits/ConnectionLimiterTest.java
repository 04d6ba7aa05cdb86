package dev.carabiner.internal.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.OperationFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpConnection;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<HttpConnection> closed = new ArrayList<>();
    private final List<HttpConnection> cut = new ArrayList<>();
    private final ConnectionLimiter limiter = new ConnectionLimiter(2, cut::add);

    @Test
    void connection_withoutAFirstRequest_isClosedAfter20s() {
        HttpConnection slow = connected();
        limiter.sweep(20 * SECOND);
        assertThat(closed).isEmpty();

        limiter.sweep(20 * SECOND + 1);
        assertThat(closed).containsExactly(slow);
    }

    @Test
    void connection_betweenRequests_isClosedAfter75s() {
        HttpConnection idle = connected();
        assertThat(limiter.begin(idle)).isTrue();
        limiter.sweep(1000 * SECOND);
        assertThat(closed).isEmpty();

        limiter.end(idle, 1000 * SECOND);
        limiter.sweep(1075 * SECOND);
        assertThat(closed).isEmpty();
        limiter.sweep(1075 * SECOND + 1);
        assertThat(closed).containsExactly(idle);
    }

    @Test
    void connection_thatDoesNotClose_isCut() {
        HttpConnection stuck = connected();
        limiter.sweep(21 * SECOND);
        limiter.sweep(26 * SECOND);
        assertThat(closed).containsExactly(stuck);
        assertThat(cut).isEmpty();

        limiter.sweep(27 * SECOND);
        assertThat(cut).containsExactly(stuck);
    }

    @Test
    void connection_afterItsLastRequest_hearsNoMoreAndIsClosed() {
        HttpConnection connection = connected();
        assertThat(limiter.begin(connection)).isTrue();
        limiter.last(connection);
        limiter.end(connection, SECOND);

        assertThat(limiter.begin(connection)).isFalse();
        limiter.sweep(4 * SECOND);
        assertThat(closed).containsExactly(connection);
    }

    @Test
    void connection_thatIsClosing_hearsNoMore() {
        HttpConnection connection = connected();

        Future<Void> gone = limiter.closeAll(SECOND);

        assertThat(gone.isComplete()).isFalse();
        assertThat(limiter.begin(connection)).isFalse();
    }

    @Test
    void webSocket_isLeftAlone() {
        HttpConnection socket = connected();
        assertThat(limiter.begin(socket)).isTrue();
        limiter.end(socket, SECOND);
        limiter.upgraded(socket);

        limiter.sweep(1000 * SECOND);
        Future<Void> gone = limiter.closeAll(1000 * SECOND);
        assertThat(closed).isEmpty();
        limiter.closed(socket);
        assertThat(gone.isComplete()).isTrue();
    }

    @Test
    void closeAll_isCompleteWhenTheLastHasGone() {
        HttpConnection stuck = connected();
        HttpConnection other = connected();
        Future<Void> gone = limiter.closeAll(SECOND);
        assertThat(closed).containsExactlyInAnyOrder(stuck, other);
        limiter.closed(other);
        assertThat(gone.isComplete()).isFalse();

        limiter.sweep(7 * SECOND);
        assertThat(cut).containsExactly(stuck);
        limiter.closed(stuck);
        assertThat(gone.isComplete()).isTrue();
    }

    @Test
    void connection_overTheBound_isToldAndClosed() {
        HttpConnection first = connected();
        HttpConnection second = connected();
        HttpConnection third = connected();
        assertThat(limiter.begin(first)).isTrue();
        assertThat(limiter.begin(second)).isTrue();

        assertThatThrownBy(() -> limiter.begin(third)).isInstanceOf(OperationFailure.class);
        limiter.end(third, SECOND);
        assertThat(closed).containsExactly(third);

        limiter.closed(third);
        limiter.closed(first);
        assertThat(limiter.begin(connected())).isTrue();
    }

    /** A connection that records its close, which never completes. */
    @SuppressWarnings("ReferenceEquality")
    private HttpConnection connected() {
        HttpConnection connection = (HttpConnection) Proxy.newProxyInstance(
                HttpConnection.class.getClassLoader(),
                new Class<?>[] {HttpConnection.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "close" -> {
                        closed.add((HttpConnection) proxy);
                        yield Promise.<Void>promise().future();
                    }
                    case "closeHandler" -> proxy;
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "equals" -> proxy == args[0];
                    case "toString" -> "connection";
                    default -> Future.failedFuture(method.getName());
                });
        limiter.opened(connection, 0);
        return connection;
    }
}
