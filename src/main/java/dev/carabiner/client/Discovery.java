package dev.carabiner.client;

import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which of the members that a {@code welcome} event names the client may try. Pure; owned
 * by the context of the link.
 */
final class Discovery {
    /** A member sends {@link #WELCOME} to a client that offers this subprotocol. */
    static final String SUBPROTOCOL = "carabiner.v1";

    /** The subprotocols that a handshake offers. Also without discovery, {@link OwnCluster} needs the members. */
    static final List<String> SUBPROTOCOLS =
            List.of(SUBPROTOCOL, LeavingEvent.SUBPROTOCOL, WelcomeDocument.MEMBERS_SUBPROTOCOL);

    static final String WELCOME = "welcome";
    /** The events that come with the subprotocol. They are not meant for the user's listeners. */
    static final Set<String> EVENTS = Set.of("hello", WELCOME, "ping");
    /** The most discovered members that the client keeps. */
    static final int MEMBER_LIMIT = 64;

    private final List<Address> given;

    /** @param given the addresses that the user has named */
    Discovery(List<Address> given) {
        this.given = List.copyOf(given);
    }

    /** The members that a {@code welcome} or {@code members} event lists. */
    static List<Address> listed(Address sender, JsonObject event) {
        JsonArray members = event.getValue("members") instanceof JsonArray array ? array : new JsonArray();
        return members.stream()
                .flatMap(Discovery::parse)
                // The sender means its own host; on this one, anything may listen there.
                .filter(member -> !member.isLoopback() || sender.isLoopback())
                .toList();
    }

    boolean isGiven(Address address) {
        return given.contains(address);
    }

    /**
     * The given addresses, the sender of a welcome, and the members in it that are safe to try.
     *
     * @param credential whether the client sends a credential
     */
    List<Address> addresses(Address sender, JsonObject welcome, boolean credential) {
        Stream<Address> named = listed(sender, welcome).stream().filter(member -> isSafe(member, sender, credential));
        Stream<Address> discovered = Stream.concat(Stream.of(sender), named)
                .filter(member -> !isGiven(member))
                .distinct()
                .limit(MEMBER_LIMIT);
        return Stream.concat(given.stream(), discovered).toList();
    }

    private static Stream<Address> parse(Object url) {
        try {
            return Stream.of(Address.parse(Address.uri(String.valueOf(url))));
        } catch (IllegalArgumentException unusable) {
            return Stream.empty();
        }
    }

    private boolean isSafe(Address member, Address sender, boolean credential) {
        if (member.tls()) {
            return true;
        }
        if (sender.tls() || given.stream().anyMatch(Address::tls)) {
            return false;
        }
        // A credential crosses a network in clear text only if the user sends it that way too.
        return !credential || member.isLoopback() || !given.stream().allMatch(Address::isLoopback);
    }
}
