package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingMember;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carabiner ring}: shows who owns which keys, and what a change would move. */
@Command(
        name = "ring",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Shows the ring, who owns a key, and what a change would move.",
            "",
            "Fetches the ring from one member and calculates the rest locally. Changes nothing.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:shown",
            "1:the member returned an error, or builds its ring in a way that this program does not support",
            "64:invalid flag or argument",
            "69:the member is unreachable or unavailable",
            "77:denied"
        })
final class RingCommand implements Callable<Integer> {
    @Parameters(paramLabel = "KEY", description = "Shows the owner of this key. A key can be any text.")
    private List<String> keys = List.of();

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Number of replicas of each key, owner first, spread across zones. Default: 1.")
    private int replicas = 1;

    @Option(
            names = "--what-if",
            paramLabel = "CHANGE[,CHANGE...]",
            description = "Shows what a change would move: add:NAME[:WEIGHT[:ZONE]] (which can also change the"
                    + " weight or zone of a member) or remove:NAME.")
    private List<String> changes = List.of();

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    RingCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<ProposedChange> wanted = new ArrayList<>();
        try {
            if (replicas < 1) {
                throw new IllegalArgumentException("--replicas: " + replicas + " (expected: at least 1)");
            }
            changes.forEach(text -> wanted.addAll(ProposedChange.parse(text)));
        } catch (IllegalArgumentException mistake) {
            terminal.complain(mistake);
            return ExitStatus.USAGE;
        }
        return flags.run(
                terminal, client -> show(wanted, ConnectedCommand.result(client.call("ring.get", new JsonObject()))));
    }

    private int show(List<ProposedChange> wanted, JsonObject document) {
        try {
            return show(wanted, RemoteRing.read(document));
        } catch (IllegalArgumentException mistake) {
            terminal.complain(mistake); // The change is not possible on this ring.
            return ExitStatus.USAGE;
        } catch (IllegalStateException unknown) {
            terminal.complain(unknown);
            return ExitStatus.FAILED;
        }
    }

    private int show(List<ProposedChange> wanted, RemoteRing remote) {
        HashRing ring = remote.ring();
        if (ring.isEmpty() && !keys.isEmpty() && wanted.isEmpty()) {
            terminal.complain("unavailable: no member owns anything yet");
            return ExitStatus.UNREACHABLE;
        }
        RingReport view = new RingReport(remote.version(), replicas);
        if (!wanted.isEmpty()) {
            refuseAmbiguous(ring);
            WhatIf whatIf = WhatIf.of(ring, wanted);
            print(view.json(whatIf, keys), view.lines(whatIf, keys));
        } else if (!keys.isEmpty()) {
            print(view.json(ring, keys), view.lines(ring, keys));
        } else {
            print(view.json(ring), view.lines(ring));
        }
        return ExitStatus.OK;
    }

    /** A name may have colons, so a mistyped weight of a member would otherwise add another member. */
    private void refuseAmbiguous(HashRing ring) {
        List<String> names = ring.members().stream().map(RingMember::name).toList();
        for (String change : String.join(",", changes).split(",", -1)) {
            if (ProposedChange.parse(change).getFirst() instanceof ProposedChange.Add(RingMember added)
                    && change.equals("add:" + added.name())
                    && !names.contains(added.name())
                    && names.stream().anyMatch(name -> added.name().startsWith(name + ":"))) {
                throw new IllegalArgumentException("--what-if: " + TextTable.printable(change)
                        + " (expected: a weight of at most " + (int) RingMember.MAX_WEIGHT
                        + " after the member's name; for a new member of this whole name, append :1)");
            }
        }
    }

    private void print(JsonObject json, List<String> lines) {
        flags.show(terminal, json, shown -> lines.forEach(terminal.out()::println));
    }
}
