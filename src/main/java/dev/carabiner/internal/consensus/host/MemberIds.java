package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.MeshAccess;
import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates between the ids of the mesh, which identify incarnations, and those of the consensus.
 * The id of a durable member has no address, because that may change. So each member publishes the
 * addresses of the durable members to which it is connected. Used on the coordination context.
 */
final class MemberIds {
    /** The notice with the id of the sender's data directory. */
    static final String DIRECTORY = "directory";

    /** The notice with the sender's connected durable members, as {@code DIRECTORY@ADDRESS}. */
    private static final String ADDRESSES = "met";

    private static final Pattern DIRECTORY_ID = Pattern.compile("[0-9a-f]{16}");

    /** How much of that list fits into a hello beside the other notices. Voters come first. */
    private static final int ADDRESSES_LENGTH_LIMIT = 1_500;

    private static final Duration DIAL_INTERVAL = Duration.ofMillis(500);

    private final MeshAccess mesh;
    private final Ticker ticker;
    private final Incarnation own;
    private final String self;

    /** The incarnations of the connected durable members, by their ids in the consensus. */
    private final Map<String, Incarnation> durable = new HashMap<>();

    /** The last incarnations of durable voters whose connections have closed. */
    private final Map<String, Incarnation> lastSeen = new HashMap<>();

    /** When each directory's address was dialled. */
    private final Map<String, Long> dialledNanos = new HashMap<>();

    private String published = "";

    /** @param self the id of this member in the consensus */
    MemberIds(MeshAccess mesh, Ticker ticker, Incarnation own, String self) {
        this.mesh = mesh;
        this.ticker = ticker;
        this.own = own;
        this.self = self;
    }

    String self() {
        return self;
    }

    /** Returns the consensus id of a peer; empty until its hello and address are known. */
    Optional<String> of(String process) {
        return mesh.helloOf(process)
                .flatMap(hello -> mesh.addressOf(process).map(address -> {
                    Incarnation incarnation = new Incarnation(process, address);
                    String directory = hello.notices().getOrDefault(DIRECTORY, "");
                    if (!DIRECTORY_ID.matcher(directory).matches()) {
                        return incarnation.toString();
                    }
                    String id = VoterIds.durable(directory, hello.name());
                    durable.put(id, incarnation);
                    return id;
                }));
    }

    List<String> connected() {
        return mesh.connected().stream()
                .flatMap(process -> of(process).stream())
                .toList();
    }

    /** Whether the id of each connected peer is known. */
    boolean knowsAllConnected() {
        return mesh.connected().stream().allMatch(process -> of(process).isPresent());
    }

    /** Returns the incarnation for a consensus id; empty for a disconnected durable member. */
    Optional<Incarnation> incarnationOf(String id) {
        if (id.equals(self)) {
            return Optional.of(own);
        }
        return VoterIds.isDurable(id) ? Optional.ofNullable(durable.get(id)) : Optional.of(Incarnation.of(id));
    }

    /** Whether a member is one of these incarnations, or was when it was last connected. */
    boolean isAmong(String id, List<Set<String>> processes) {
        return incarnationOf(id)
                .or(() -> Optional.ofNullable(lastSeen.get(id)))
                .filter(incarnation -> processes.stream().anyMatch(some -> some.contains(incarnation.id())))
                .isPresent();
    }

    void closed(String process) {
        durable.forEach((id, incarnation) -> {
            if (incarnation.id().equals(process)) {
                lastSeen.put(id, incarnation);
            }
        });
        durable.values().removeIf(incarnation -> incarnation.id().equals(process));
    }

    /** Publishes the addresses of the connected durable members, and drops outdated entries. */
    void tick(List<String> voters) {
        StringBuilder pairs = new StringBuilder();
        durable.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, Incarnation> each) -> !voters.contains(each.getKey()))
                        .thenComparing(Map.Entry::getKey))
                .map(each -> new Incarnation(
                                VoterIds.directoryOf(each.getKey()),
                                each.getValue().address()) + ",")
                .takeWhile(pair -> pairs.length() + pair.length() <= ADDRESSES_LENGTH_LIMIT)
                .forEach(pairs::append);
        if (!published.contentEquals(pairs)) {
            published = pairs.toString();
            mesh.setNotice(ADDRESSES, published);
        }
        lastSeen.keySet().retainAll(voters);
        long now = ticker.nanoTime();
        dialledNanos.values().removeIf(at -> now - at >= DIAL_INTERVAL.toNanos());
    }

    /** Dials a durable member that is not connected, at an address that a peer has published. */
    void connect(String id) {
        if (incarnationOf(id).isEmpty()) {
            dialPublished(VoterIds.directoryOf(id)::equals);
        }
    }

    /** Dials each durable member that a peer has published, and that is not connected. */
    void connectAll() {
        List<String> known = Stream.concat(Stream.of(self), connected().stream())
                .filter(VoterIds::isDurable)
                .map(VoterIds::directoryOf)
                .toList();
        dialPublished(directory -> !known.contains(directory));
    }

    private void dialPublished(Predicate<String> directories) {
        mesh.connected().stream()
                .flatMap(process -> mesh.helloOf(process).stream())
                .flatMap(hello ->
                        Stream.of(hello.notices().getOrDefault(ADDRESSES, "").split(",", -1)))
                .map(Incarnation::of)
                .filter(pair -> directories.test(pair.id()))
                .forEach(pair -> pair.endpoint().ifPresent(address -> dialIfDue(pair.id(), address)));
    }

    private void dialIfDue(String directory, Endpoint address) {
        if (dialledNanos.putIfAbsent(directory, ticker.nanoTime()) == null) {
            var _ = mesh.incarnationAt(address); // If the member is there, the connection stays.
        }
    }
}
