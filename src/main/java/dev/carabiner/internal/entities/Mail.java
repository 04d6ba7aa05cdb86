package dev.carabiner.internal.entities;

/** What waits in the mailbox of an instance: a message, or a timer that is due. */
public sealed interface Mail permits EntityMessage, InstanceScope.Task {}
