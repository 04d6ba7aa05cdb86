package dev.carabiner.bench.ring;

/**
 * A way to find the owner of a key. Members are numbered from 0. Several threads may use
 * it at once.
 */
interface Rival {
    /** The number of the member that owns the key. */
    int owner(String key);

    /**
     * The number of the member that owns the keys with this hash; not every rival supports this.
     */
    default int ownerOfHash(long hash) {
        throw new UnsupportedOperationException(getClass().getSimpleName() + " cannot look up a hash");
    }

    /** The ring object, to measure its size. */
    Object ring();
}
