package dev.carabiner.internal.mapping;

/** What happens to a field that a record has no component for. */
enum UnknownFields {
    /** For a message: its sender would believe that the field has had an effect. */
    REFUSED,
    /** For a reply: its message has had its effect, which a refusal would hide. */
    IGNORED
}
