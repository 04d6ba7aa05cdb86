package dev.carabiner.internal.lock.rules;

/** The limits on soft state that all shards of one member share. */
public record SoftMemory(TombstoneMemory tombstones, WaitMemory waits) {}
