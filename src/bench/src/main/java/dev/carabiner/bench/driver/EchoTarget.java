package dev.carabiner.bench.driver;

/** What echoes the messages of {@link Order#ECHO}. */
public enum EchoTarget {
    /** Untyped entities, which get the text. */
    ENTITIES,
    /** Typed entities, which get a record with the text and a number. */
    TYPED,
    /** A keyed consumer, which gets the text. */
    KEYED
}
