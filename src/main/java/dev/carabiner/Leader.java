package dev.carabiner;

/**
 * The leader of an election.
 *
 * @param text the text that the leader gave when it campaigned, such as its address
 * @param term the fencing token of its lease: higher than that of every leader before it
 */
public record Leader(String text, long term) {}
