package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.build.Seeds;
import dev.carabiner.internal.consensus.journal.JournalNoise;
import dev.carabiner.internal.gateway.Chance;
import dev.carabiner.internal.gateway.ClientSide;
import dev.carabiner.internal.gateway.JsonText;
import dev.carabiner.internal.gateway.RawTarget;
import dev.carabiner.internal.gateway.StrictJson;
import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.gateway.http.HostOriginCheck;
import dev.carabiner.internal.gateway.ws.BridgeFrames.Framing;
import dev.carabiner.internal.gateway.ws.MessageAssembler.Unacceptable;
import dev.carabiner.internal.lock.diagnosis.HistoryNoise;
import dev.carabiner.internal.mapping.MappingNoise;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.CheckArgs;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.DiffArgs;
import dev.carabiner.internal.protocol.DrainArgs;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.NoArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.OwnerArgs;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.WatchArgs;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketFrame;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Feeds random input from {@link Chance} to every decoder that reads untrusted data. Each input
 * must be read, or refused in the one form that callers may see; no other result is allowed.
 * {@code -Dcarabiner.fuzz.inputs=1000000} is the long run; a failure names its seed, and
 * {@code -Dcarabiner.fuzz.seed=N -Dcarabiner.fuzz.inputs=1} repeats it.
 */
class DecoderFuzzTest {
    private static final Set<ErrorCode> REFUSALS =
            Set.of(ErrorCode.BAD_REQUEST, ErrorCode.TOO_LARGE, ErrorCode.FORBIDDEN);
    private static final Set<Integer> CLOSES = Set.of(1002, 1003, 1007, 1009);
    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(30), Duration.ofMillis(100), Duration.ofHours(24), Duration.ofHours(1));
    private static final int MAX_FRAME = 64 << 10;

    private final Map<Decoder, int[]> tally = new EnumMap<>(Decoder.class);

    /** The decoders. */
    private enum Decoder {
        JSON,
        FRAME,
        BRIDGE,
        SOCKJS,
        TARGET,
        HEADERS,
        ARGUMENTS,
        FRAGMENTS,
        JOURNAL,
        HISTORY,
        MESSAGE
    }

    @Test
    @Tag("seeded")
    void anyInput_isReadOrRefusedInTheOneForm() {
        long first = Seeds.forInputs();
        int inputs = Integer.getInteger("carabiner.fuzz.inputs", 20_000);
        for (int i = 0; i < inputs; i++) {
            long seed = first + i;
            Chance chance = new Chance(seed);
            Decoder decoder = chance.of(List.of(Decoder.values()));
            try {
                boolean accepted = accepts(decoder, chance);
                tally.computeIfAbsent(decoder, new_ -> new int[2])[accepted ? 0 : 1]++;
            } catch (Throwable failure) {
                throw new AssertionError(decoder + " with -Dcarabiner.fuzz.seed=" + seed, failure);
            }
        }
        tally.forEach((decoder, counts) ->
                System.out.println("fuzz " + decoder + ": " + counts[0] + " read, " + counts[1] + " refused"));
        System.out.println("fuzz " + inputs + " inputs from seed " + first);
        if (inputs > 10_000) {
            assertThat(tally).allSatisfy((decoder, counts) -> assertThat(counts).doesNotContain(0));
        }
    }

    private static boolean accepts(Decoder decoder, Chance chance) {
        try {
            return switch (decoder) {
                case JSON -> json(chance);
                case FRAME -> answers(JsonFrames.plain(), chance.frame());
                case BRIDGE -> answers(new BridgeFrames(Framing.NONE), chance.bridge());
                case SOCKJS -> sockJs(chance);
                case TARGET -> target(chance.target());
                case HEADERS -> headers(chance);
                case ARGUMENTS -> arguments(chance);
                case FRAGMENTS -> fragments(chance);
                case JOURNAL -> JournalNoise.isRead(chance);
                case HISTORY -> HistoryNoise.isRead(chance);
                case MESSAGE -> MappingNoise.isRead(chance);
            };
        } catch (OperationFailure refused) {
            assertThat(refused.code()).isIn(REFUSALS);
            assertShowable(refused);
            return false;
        } catch (Unacceptable refused) {
            assertThat((int) refused.closeCode()).isIn(CLOSES);
            assertThat(refused.getMessage()).hasSizeLessThan(100); // A close frame holds 123 bytes.
            return false;
        }
    }

    private static void assertShowable(OperationFailure refused) {
        assertThat(refused.getMessage()).isNotBlank().hasSizeLessThan(1_000).doesNotContain("Exception");
        assertThat(String.valueOf(refused.getMessage()).chars()).noneMatch(Character::isISOControl);
        assertThat(Json.decodeValue(refused.toJson().encode())).isEqualTo(refused.toJson());
    }

    private static boolean json(Chance chance) {
        String text = chance.oneIn(20) ? chance.nested() : chance.json(5);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        JsonObject read = JsonText.body(Buffer.buffer(chance.oneIn(3) ? chance.mangled(bytes) : bytes), StrictJson.ANY);
        // The result has a JSON form that reads back as the same value.
        assertThat(Json.decodeValue(read.encode())).isEqualTo(read);
        return true;
    }

    private static boolean answers(Subprotocol subprotocol, String message) {
        boolean[] asked = new boolean[1];
        subprotocol.read(message, new Subprotocol.Listener() {
            @Override
            public void onRequest(Subprotocol.Request request) {
                asked[0] = true;
                assertAnswer(request.encoder().failure(new OperationFailure(ErrorCode.HELD, "held")));
                assertAnswer(request.encoder().success(new JsonObject().put("x", 1)));
            }

            @Override
            public void onErrorResponse(String text) {
                assertAnswer(Optional.of(text));
                assertThat(text).containsAnyOf("bad_request", "forbidden").doesNotContain("internal");
            }
        });
        return asked[0];
    }

    private static void assertAnswer(Optional<String> answer) {
        answer.ifPresent(text -> {
            String json = text.startsWith("a[") ? text.substring(1) : text;
            assertThat(Json.decodeValue(json)).isNotNull();
            assertThat(text).hasSizeLessThan(5_000);
        });
    }

    private static boolean sockJs(Chance chance) throws Unacceptable {
        String text = chance.oneIn(4)
                ? chance.json(3)
                : "[" + Chance.quoted(chance.bridge()) + (chance.oneIn(3) ? "," + Chance.quoted(chance.bridge()) : "")
                        + "]";
        BridgeFrames subprotocol = new BridgeFrames(Framing.SOCKJS);
        boolean asked = false;
        for (String message : subprotocol.messages(text)) {
            asked |= answers(subprotocol, message);
        }
        return asked;
    }

    private static boolean target(String target) {
        // The HTTP decoder passes each byte as one character.
        String raw = new String(target.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        RawTarget read = RawTarget.parse(raw);
        assertThat(read.segments()).isNotEmpty();
        return true;
    }

    private static boolean headers(Chance chance) {
        String host = chance.oneIn(3) ? "localhost:" + chance.below(70_000) : chance.word();
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("Host", host);
        if (chance.oneIn(2)) {
            headers.add("Origin", chance.oneIn(2) ? "http://" + host : chance.word());
        }
        new HostOriginCheck("127.0.0.1", GatewaySecurity.NONE)
                .check(headers, new ClientSide(Optional.empty(), "", false, Optional.empty(), ""));
        assertThat(host).matches("(?s)(?i).*(localhost|127\\.|\\[?::1]?|\\[::ffff:7f.*).*");
        return true;
    }

    private static boolean arguments(Chance chance) {
        String op = chance.op();
        JsonObject args = JsonText.object("args", chance.args(op));
        Object read = switch (Op.parse(op)) {
            case LOCK_ACQUIRE -> AcquireArgs.parse(args, BOUNDS);
            case LOCK_RENEW -> RenewArgs.parse(args, BOUNDS);
            case LOCK_RELEASE -> ReleaseArgs.parse(args, BOUNDS);
            case LOCK_RENEW_ALL -> RenewAllArgs.parse(args);
            case LOCK_DOWNGRADE, LOCK_CANCEL -> LeaseArgs.parse(args);
            case LOCK_GET -> LockArgs.parse(args);
            case LOCK_HISTORY -> HistoryArgs.parse(args);
            case LOCK_DEADLOCKS -> NoArgs.parse(args);
            case ENTITY_REQUEST -> EntityArgs.parse(args);
            case ENTITY_HOSTS -> EntityArgs.parseName(args);
            case COUNTER_GET -> CounterArgs.parseGet(args);
            case COUNTER_ADD -> CounterArgs.parseAdd(args);
            case COUNTER_COMPARE_AND_SET -> CounterArgs.parseCompareAndSet(args);
            case LOCK_LIST, LOCK_NAMES -> ListArgs.parse(args);
            case LOCK_CHECK -> CheckArgs.parse(args);
            case LOCK_BREAK -> BreakArgs.parse(args);
            case RING_OWNER -> OwnerArgs.parse(args);
            case RING_DIFF -> DiffArgs.parse(args);
            case CLUSTER_BEGIN_ANEW -> BeginAnewArgs.parse(args);
            case MEMBERS_DRAIN -> DrainArgs.parse(args);
            case WATCH_START, WATCH_STOP -> WatchArgs.parse(args);
            case RING_GET, MEMBERS_LIST, CLUSTER_GET, CLUSTER_HEALTH -> NoArgs.parse(args);
        };
        assertThat(read).isNotNull();
        return true;
    }

    private static boolean fragments(Chance chance) throws Unacceptable {
        MessageAssembler assembler = new MessageAssembler(MAX_FRAME);
        boolean whole = false;
        for (int i = 1 + chance.below(5); i > 0; i--) {
            Buffer part = Buffer.buffer(
                    chance.oneIn(3)
                            ? chance.bytes(chance.oneIn(10) ? MAX_FRAME : 50)
                            : chance.frame().getBytes(StandardCharsets.UTF_8));
            boolean last = chance.oneIn(2);
            WebSocketFrame frame = chance.either(
                    () -> WebSocketFrame.textFrame(part.toString(), last),
                    () -> WebSocketFrame.continuationFrame(part, last),
                    () -> chance.oneIn(5)
                            ? WebSocketFrame.binaryFrame(part, last)
                            : WebSocketFrame.continuationFrame(part, last));
            whole |= assembler.add(frame).isPresent();
        }
        return whole;
    }
}
