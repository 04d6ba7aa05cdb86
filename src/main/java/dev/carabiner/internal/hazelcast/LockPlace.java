package dev.carabiner.internal.hazelcast;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.RemoteOptions;
import java.util.Optional;

/**
 * Checks that the settings say where the locks live. No process can find out whether it is the only
 * one of its application, so the same settings on two hosts must not make two voters by default.
 *
 * @param meshDiscovers false if Hazelcast finds the members, as the application has configured it
 * @param embedded whether this is a node or a member from {@code Carabiner.join}, and not an
 *     application that only has the cluster manager
 */
record LockPlace(ParsedOptions options, boolean meshDiscovers, boolean embedded) {
    /** @throws InvalidOptionException if the process must not start */
    void require() {
        Optional<String> refusal = options.remote().isPresent()
                ? ofRemote(options.remote().get())
                : ofList().or(() -> options.dataDir().isPresent() && cluster().vote() ? ofVoter() : ofNonVoter());
        if (refusal.isPresent()) {
            throw new InvalidOptionException(refusal.get());
        }
    }

    private Optional<String> ofRemote(RemoteOptions remote) {
        boolean findsItsKind = !meshDiscovers || !cluster().join().isEmpty() || options.isSet("cluster.host");
        return refusedUnless(
                findsItsKind || remote.isLoopback(),
                "cluster.join: not set, although remote.members is on other hosts (expected: a way to find the other"
                        + " processes of this application, for its event bus and maps: a cluster.xml, or cluster.host"
                        + " and cluster.join. If all run on this host, set cluster.host to 127.0.0.1)"
                        + UpgradeStep.REMOTE);
    }

    private Optional<String> ofList() {
        return refusedUnless(
                cluster().voters() > 1 || cluster().join().size() <= 1,
                "cluster.join: " + cluster().join().size() + " entries, but the cluster has one voter (expected: only"
                        + " that voter, or three voters and cluster.raft: 3)" + UpgradeStep.AUTO);
    }

    private Optional<String> ofVoter() {
        if (cluster().voters() > 1) {
            return refusedUnless(meshDiscovers || !cluster().join().isEmpty(), unlistedVoters());
        }
        boolean local = embedded && cluster().isLoopback() && options.http().isLoopback();
        return refusedUnless(
                local || cluster().raft().isPresent(),
                "cluster.raft: auto (expected: 1 if this is the only process with a data.dir, on any host; otherwise"
                        + " three voters in cluster.join, because each process would grant the same locks)"
                        + UpgradeStep.AUTO);
    }

    private Optional<String> ofNonVoter() {
        if (!cluster().join().isEmpty()) {
            return Optional.empty();
        }
        return cluster().vote()
                ? Optional.of(noPlace())
                : refusedUnless(meshDiscovers && cluster().isLoopback(), unlistedVoters());
    }

    private String noPlace() {
        String steps = embedded
                ? "On a laptop or in a test, set data.dir to a directory for this member. In production, list three"
                        + " voters in cluster.join, and give each a data.dir"
                : "On a laptop, run carabiner node, and set CARABINER_REMOTE_MEMBERS=http://127.0.0.1:8080 and"
                        + " CARABINER_CLUSTER_NAME=application. In a test, set data.dir to a temporary directory, and"
                        + " cluster.raft to 1. In production, set remote.members to three servers, or list three hosts"
                        + " in cluster.join and give each a data.dir";
        return "data.dir: not set (expected: a place for the locks). " + steps + UpgradeStep.MEMORY;
    }

    private static String unlistedVoters() {
        return "cluster.join: not set (expected: the hosts of the voters; Hazelcast's discovery does not find them)"
                + UpgradeStep.DISCOVERY;
    }

    private ParsedOptions.Cluster cluster() {
        return options.cluster();
    }

    private static Optional<String> refusedUnless(boolean allowed, String refusal) {
        return allowed ? Optional.empty() : Optional.of(refusal);
    }
}
