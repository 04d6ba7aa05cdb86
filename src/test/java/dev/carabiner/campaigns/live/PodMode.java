package dev.carabiner.campaigns.live;

/** What serves the locks and counters of a pod. */
enum PodMode {
    /** A Deployment whose {@code remote.members} names three nodes with data directories. */
    REMOTE,
    /** The StatefulSet of the page "Kubernetes". Its pods are members with entities, and the first three vote. */
    STATEFUL
}
