package dev.carabiner.internal.values;

/** Identifies one grant: a lease id can be granted again, but never with the same token. */
public record GrantId(LeaseKey key, FencingToken token) {
    // Explicit, because a record's generated methods are slow until the JIT has optimized them.
    @Override
    public boolean equals(Object other) {
        return other instanceof GrantId that && token.value() == that.token.value() && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(token.value());
    }
}
