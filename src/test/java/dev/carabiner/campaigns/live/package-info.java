/**
 * Tests real members under real faults: JVMs of the built jar suffer kills, pauses, partitions,
 * clock jumps and orderly stops, while clients use locks over WebSockets. An observer with true
 * time (one host has one monotonic clock) records what the clients see. Start at
 * {@link dev.carabiner.campaigns.live.LiveRun}; {@code LiveCampaign} is the long run of the Maven profile
 * {@code live}, {@code LiveIT} the short one of {@code -Pslow}. {@code SlowMemberCampaign} measures
 * what a member that is only slow costs the users of the Java client. {@code DeploymentCampaign}
 * runs Vert.x applications as pods that come and go.
 *
 * <p>May use {@code sim.locks}, whose checks judge what clients saw, and of the product only its
 * jar, its Java client, its cluster manager and the records that name leases. The tests never look
 * inside the members: they read the Raft leaders from the members' logs and ask the gateways for
 * the owner of a shard.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The run ends processes by their id, and only those that it started. Of the host's network
 *       it changes only network namespaces and one bridge that carry the id of this process. The
 *       next run removes what a killed run left.
 *   <li>Clients, probes and their history belong to one event loop; the thread of the test causes
 *       the faults.
 *   <li>If the host was starved, measured times are void, but violations still count.
 * </ul>
 *
 * <p>Words: a <em>strike</em> is one fault, from its blow until all members serve again; a
 * <em>probe</em> asks for one lock of one shard again and again; a cluster is <em>whole</em> when
 * it has all its Raft members; a <em>sentinel</em> is a long lease that the members must keep
 * through every strike.
 */
@NullMarked
package dev.carabiner.campaigns.live;

import org.jspecify.annotations.NullMarked;
