package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.sim.consensus.PowerHosts.Host;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;

/** The journals of all hosts at one moment, in the order of their numbers. */
record Backup(PowerHosts hosts, List<Optional<Buffer>> journals) {
    static Backup of(PowerHosts hosts) {
        return new Backup(
                hosts,
                hosts.all().stream()
                        .map(host -> host.disk.readSynced(JournalFile.NAME).map(Buffer::copy))
                        .toList());
    }

    /** Ends the processes of these hosts, and puts their old journals back. */
    void restore(List<Host> those) {
        hosts.history().forks();
        for (Host host : those) {
            hosts.cutPower(host);
            host.disk.put(JournalFile.NAME, journals.get(host.number).map(Buffer::copy));
        }
    }
}
