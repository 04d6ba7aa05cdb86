package dev.carabiner.internal.observe;

import dev.carabiner.MemberState;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.member.MemberStats;
import dev.carabiner.internal.protocol.CertificateDocument;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The gauges of a member. They are set just before a metrics page is written, and keep their values
 * while it is. Unknown values are NaN.
 */
final class MemberGauges {
    private static final List<String> RAFT_STATES = List.of("forming", "whole", "degraded", "parked", "silent", "lost");
    private static final List<String> WATCHED_SETTINGS = List.of(
            "auth.tokens",
            "auth.jwt.keys",
            "http.tls.certificate",
            "http.tls.key",
            "http.tls.clientCa",
            "cluster.tls.certificate",
            "cluster.tls.key",
            "cluster.tls.ca");

    private final MeterRegistry registry;
    private final MultiGauge slowVoters;
    private final MultiGauge starvedVoters;
    private final MultiGauge certificateStarts;
    private final MultiGauge certificateEnds;
    private volatile Seen seen = new Seen(MemberStats.UNKNOWN, new GatewayGauges(0, 0, 0));

    /** All values, as of one moment. */
    private record Seen(MemberStats member, GatewayGauges gateways) {}

    MemberGauges(MeterRegistry registry) {
        this.registry = registry;
        this.slowVoters = MultiGauge.builder("carabiner.raft.voter.slow")
                .description("1 if the disk of this voter is slow, as seen by this member")
                .register(registry);
        this.starvedVoters = MultiGauge.builder("carabiner.raft.voter.starved")
                .description("1 if this voter lacks processor time, as seen by this member")
                .register(registry);
        this.certificateStarts = MultiGauge.builder("carabiner.certificate.start.timestamp.seconds")
                .description("When a certificate or CA that this member uses became valid")
                .register(registry);
        this.certificateEnds = MultiGauge.builder("carabiner.certificate.expiry.timestamp.seconds")
                .description("When a certificate or CA that this member uses expires")
                .register(registry);
        gauge(
                "carabiner.token.files",
                "Different token files that the members use",
                now -> now.member().tokenFiles());
        locks("carabiner.leases", "Live leases in the shards that this member serves", LockStats::leases);
        locks("carabiner.waits", "Queued lock requests in the shards that this member serves", LockStats::queued);
        locks("carabiner.waiting.callers", "Callers on this member that are waiting for a lock", LockStats::callers);
        locks(
                "carabiner.oldest.wait.seconds",
                "How long the oldest caller on this member has waited, without standbys",
                stats -> stats.oldestWait().toMillis() / 1e3);
        locks(
                "carabiner.deadlocks",
                "Deadlocks that this member reports; each is reported by one member",
                LockStats::deadlocks);
        locks("carabiner.backlog", "Acquires that wait at this member for their turn", LockStats::backlog);
        locks(
                "carabiner.shard.inbox.bytes",
                "Size of the commands that wait for a batch in the shards that this member serves",
                LockStats::inboxBytes);
        locks(
                "carabiner.saturated",
                "1 if, in the last 10 s, an acquire waited over 1 s for its turn or was refused for lack of room",
                stats -> stats.saturated() ? 1 : 0);
        locks("carabiner.shards.owned", "Shards that this member serves", LockStats::serving);
        locks(
                "carabiner.shards.claiming",
                "Shards assigned to this member that it does not serve yet",
                LockStats::claiming);
        gauge(
                "carabiner.ring.version",
                "Version of the ring that this member sees; 0 before it has joined",
                now -> now.member().ringVersion());
        for (MemberState state : MemberState.values()) {
            tagged(
                    "carabiner.members",
                    "Members in the ring register, by state",
                    "state",
                    state.name().toLowerCase(Locale.ROOT),
                    now -> now.member().members().getOrDefault(state, 0L));
        }
        raft("carabiner.raft.members", "Reachable Raft voters", MemberStats.Raft::members);
        raft("carabiner.raft.members.required", "Target number of Raft voters", MemberStats.Raft::required);
        raft("carabiner.raft.members.durable", "Raft voters that have a data directory", MemberStats.Raft::durable);
        raft("carabiner.raft.groups.led", "1 if this member is the Raft leader", MemberStats.Raft::led);
        for (String state : RAFT_STATES) {
            tagged(
                    "carabiner.raft.state",
                    "1 for the current state of the Raft group, as seen by this member",
                    "state",
                    state,
                    now -> now.member()
                            .raft()
                            .map(raft -> raft.state().equals(state) ? 1.0 : 0.0)
                            .orElse(Double.NaN));
        }
        for (String setting : WATCHED_SETTINGS) {
            tagged(
                    "carabiner.file.unusable",
                    "1 while the file or address of a setting cannot be used, and its previous contents stay in force",
                    "setting",
                    setting,
                    now -> now.member().unusableFiles().contains(setting) ? 1 : 0);
        }
        gauge(
                "carabiner.connections",
                "Open HTTP and WebSocket connections",
                now -> now.gateways().connections());
        gauge("carabiner.sockets", "Open WebSockets", now -> now.gateways().sockets());
        gauge(
                "carabiner.unsent.bytes",
                "Memory of the responses and events that wait for their readers",
                now -> now.gateways().unsentBytes());
    }

    void set(MemberStats member, GatewayGauges gateways) {
        seen = new Seen(member, gateways);
        setCertificates(certificateStarts, CertificateDocument::begins);
        setCertificates(certificateEnds, CertificateDocument::ends);
        setVoters(slowVoters, member.raft().map(MemberStats.Raft::slow).orElse(Map.of()));
        setVoters(starvedVoters, member.raft().map(MemberStats.Raft::starved).orElse(Map.of()));
    }

    private void setCertificates(MultiGauge gauge, Function<CertificateDocument, Instant> time) {
        gauge.register(
                seen.member().certificates().stream()
                        .<MultiGauge.Row<?>>map(each -> MultiGauge.Row.of(
                                Tags.of("setting", each.setting(), "subject", each.subject(), "serial", each.serial()),
                                time.apply(each).getEpochSecond()))
                        .toList(),
                true);
    }

    private static void setVoters(MultiGauge gauge, Map<String, Boolean> voters) {
        gauge.register(
                voters.entrySet().stream()
                        .<MultiGauge.Row<?>>map(
                                voter -> MultiGauge.Row.of(Tags.of("voter", voter.getKey()), voter.getValue() ? 1 : 0))
                        .toList(),
                true);
    }

    private void locks(String name, String help, ToDoubleFunction<LockStats> level) {
        gauge(name, help, now -> now.member().locks().map(level::applyAsDouble).orElse(Double.NaN));
    }

    private void raft(String name, String help, ToDoubleFunction<MemberStats.Raft> level) {
        gauge(name, help, now -> now.member().raft().map(level::applyAsDouble).orElse(Double.NaN));
    }

    private void gauge(String name, String help, ToDoubleFunction<Seen> level) {
        Gauge.builder(name, this, here -> level.applyAsDouble(here.seen))
                .description(help)
                .register(registry);
    }

    private void tagged(String name, String help, String label, String value, ToDoubleFunction<Seen> level) {
        Gauge.builder(name, this, here -> level.applyAsDouble(here.seen))
                .description(help)
                .tag(label, value)
                .register(registry);
    }
}
