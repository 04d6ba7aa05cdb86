package dev.carabiner.internal.mesh;

import dev.carabiner.sim.SimNetwork;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.ConnectException;
import java.time.Duration;

/** One simulated dial, with the round trips, the timeouts and the failures that it has on the {@link Mesh}. */
final class SimDial {
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(Mesh.CONNECT_TIMEOUT_MILLIS);
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofMillis(Mesh.HANDSHAKE_TIMEOUT_MILLIS);

    private final SimNetwork network;
    private final SimMeshAccess dialler;
    private final SimMeshAccess listener;
    private final Promise<String> outcome;

    private SimDial(SimNetwork network, SimMeshAccess dialler, SimMeshAccess listener, Promise<String> outcome) {
        this.network = network;
        this.dialler = dialler;
        this.listener = listener;
        this.outcome = outcome;
    }

    /** See {@link Dials.Dialler#dial}. */
    static Future<String> begin(SimAddresses addresses, SimMeshAccess dialler, Endpoint address) {
        Promise<String> outcome = Promise.promise();
        Duration roundTrip = addresses.roundTrip(dialler.id(), address);
        switch (addresses.respond(dialler.id(), address)) {
            case SILENT ->
                dialler.context.runAfter(CONNECT_TIMEOUT, () -> outcome.fail(new ConnectTimeoutException("timed out")));
            case REFUSED -> dialler.context.runAfter(roundTrip, () -> outcome.fail(new ConnectException("refused")));
            case ACCEPTED -> {
                SimMeshAccess listener = addresses.listenerAt(address).orElseThrow();
                dialler.context.runAfter(roundTrip, new SimDial(addresses.network, dialler, listener, outcome)::greet);
            }
        }
        return outcome.future();
    }

    private void greet() {
        if (listener == dialler) {
            outcome.complete(dialler.id());
            return;
        }
        dialler.handshakes.add(this);
        dialler.context.runAfter(HANDSHAKE_TIMEOUT, () -> {
            if (dialler.handshakes.remove(this)) {
                outcome.fail(new UnknownPeerException("no greeting", true));
            }
        });
        send(dialler, listener, this::reply);
    }

    private void reply() {
        if (listener.admit(dialler.hello())) {
            listener.handshakes.add(this);
            listener.context.runAfter(HANDSHAKE_TIMEOUT, () -> listener.handshakes.remove(this));
        }
        send(listener, dialler, this::finish);
    }

    private void finish() {
        if (!dialler.handshakes.remove(this)) {
            return;
        }
        if (dialler.admit(listener.hello())) {
            network.mesh().open(dialler.id(), listener.id(), () -> listener.handshakes.remove(this));
            outcome.complete(listener.id());
        } else if (dialler.hello().cluster().equals(listener.hello().cluster())) {
            outcome.fail("refused");
        } else {
            outcome.fail(new UnknownPeerException("refused", false));
        }
    }

    private void send(SimMeshAccess from, SimMeshAccess to, Runnable arrival) {
        if (network.passesBothWays(from.id(), to.id())) {
            to.context.runAfter(network.delay(from.id(), to.id()), arrival);
        }
    }
}
