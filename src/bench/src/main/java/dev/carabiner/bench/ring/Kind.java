package dev.carabiner.bench.ring;

/** The rivals, each with 256 points per member, except those that work differently. */
public enum Kind {
    CARABINER("**Carabiner**", true),
    TREE_MAP("`TreeMap`, XXH3", true),
    KETAMA("spymemcached ketama, MD5 (160 points)", false),
    VERTX("Vert.x `CONSISTENT_HASHING`, MD5", false),
    JUMP_BACK("hash4j JumpBackHash (no ring)", true);

    private final String label;
    private final boolean takesHash;

    Kind(String label, boolean takesHash) {
        this.label = label;
        this.takesHash = takesHash;
    }

    String label() {
        return label;
    }

    /** Whether the rival can look up a hash that the caller has computed. */
    boolean takesHash() {
        return takesHash;
    }

    Rival of(int members) {
        return switch (this) {
            case CARABINER -> new CarabinerRing(members);
            case TREE_MAP -> new TreeMapRing(members);
            case KETAMA -> new KetamaRing(members);
            case VERTX -> new VertxRing(members);
            case JUMP_BACK -> new JumpBackBuckets(members);
        };
    }
}
