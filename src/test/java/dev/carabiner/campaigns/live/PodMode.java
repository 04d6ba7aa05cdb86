package dev.carabiner.campaigns.live;

/** What serves the locks and counters of a pod. */
enum PodMode {
    /** Vert.x's own cluster manager. */
    STOCK,
    /** {@code new CarabinerClusterManager()}, without any setting. */
    BARE,
    /** The same with {@code remote.members}, which names three nodes with data directories. */
    REMOTE
}
