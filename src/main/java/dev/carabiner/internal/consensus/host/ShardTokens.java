package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.Tokens;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.FencingToken;
import dev.carabiner.internal.lock.rules.ShardState;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tokens of the shards. Raising them changes the value of a shard. So the next commit of its
 * owner fails, and the owner claims the shard anew before it grants a lock.
 */
final class ShardTokens implements Tokens {
    @Override
    public boolean areIn(String register) {
        return register.startsWith(VertxRegisters.SHARD);
    }

    @Override
    public long floorAbove(Map<String, Buffer> registers, long wallMillis) {
        Stream<FencingToken> last = registers.entrySet().stream()
                .flatMap(register -> shard(register.getKey(), register.getValue()).stream())
                .map(ShardState::lastToken);
        // A shard that these values lack, or that is still too low, goes on from the floor.
        Stream<FencingToken> floor =
                Stream.ofNullable(registers.get(FLOOR)).flatMap(value -> FencingToken.parse(value.getLong(0)).stream());
        return Stream.concat(last, floor)
                .mapToLong(token -> token.nextBase().value())
                .reduce(FencingToken.baseAt(wallMillis).value(), Math::max);
    }

    @Override
    public Optional<Buffer> raise(String register, Buffer value, long floor, boolean incomplete) {
        return shard(register, value)
                .filter(shard -> shard.lastToken().value() < floor && floor < FencingToken.MAX)
                .map(shard -> ShardStateCodec.encode(
                        shard.raisedTo(new FencingToken(floor), incomplete), ShardStateCodec.formatOf(value)));
    }

    private Optional<ShardState> shard(String register, Buffer value) {
        try {
            return areIn(register) ? Optional.of(ShardStateCodec.decode(value)) : Optional.empty();
        } catch (IllegalArgumentException | IllegalStateException unreadable) {
            return Optional.empty(); // No member claims such a shard, so it issues no token.
        }
    }
}
