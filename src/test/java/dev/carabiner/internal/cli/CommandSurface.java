package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.tools.conform.RuleVerdict;
import dev.carabiner.internal.tools.conform.judge.Rule;
import dev.carabiner.released.Surface;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.ProposedChange;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import dev.carabiner.ring.WhatIf;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Lists commands, flags, parameters and exit statuses, from the parser of the command line. Also
 * lists the JSON of {@code ring} and {@code conform}; the client commands print a member's response.
 */
public final class CommandSurface {
    private static final Set<String> NO_DEFAULT = Set.of("null", "", "false", "[]", "Optional.empty");

    private CommandSurface() {}

    public static void addTo(Surface surface) throws IllegalAccessException {
        Writer nowhere = Writer.nullWriter();
        Terminal terminal = new Terminal(new ResultWriter(nowhere), new PrintWriter(nowhere), Map.of(), false);
        CommandSpec root = CommandTree.of(terminal).getCommandSpec();
        command(surface, root.name(), root);
        root.subcommands().forEach((name, line) -> {
            if (!line.getCommandSpec().usageMessage().hidden()) {
                command(surface, name, line.getCommandSpec());
            }
        });
        for (Field status : ExitStatus.class.getDeclaredFields()) {
            if (status.getType() == int.class) {
                surface.add("exit " + status.getName(), "= " + status.getInt(null));
            }
        }
        output(surface);
    }

    private static void command(Surface surface, String name, CommandSpec command) {
        String entry = "command " + name;
        surface.add(entry);
        command.usageMessage().exitCodeList().keySet().forEach(status -> surface.add(entry, "exit " + status));
        for (OptionSpec option : command.options()) {
            for (String flag : option.names()) {
                argument(surface, "flag " + name + " " + flag, option);
            }
            if (option.required()) {
                surface.add(entry, "requires " + option.longestName());
            }
        }
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            argument(surface, "parameter " + name + " " + parameter.index(), parameter);
            if (parameter.required()) {
                surface.add(entry, "requires parameter " + parameter.index());
            }
        }
    }

    private static void argument(Surface surface, String name, ArgSpec argument) {
        surface.add(name, "arity " + argument.arity());
        if (argument.isMultiValue()) {
            surface.add(name, "repeatable");
        }
        if (!argument.splitRegex().isEmpty()) {
            surface.add(name, "split at " + argument.splitRegex());
        }
        Object standard = argument.defaultValue() == null ? argument.initialValue() : argument.defaultValue();
        if (!NO_DEFAULT.contains(String.valueOf(standard))) {
            surface.add(name, "default " + standard);
        }
    }

    private static void output(Surface surface) {
        HashRing ring = HashRing.of(RingHash.XXH3, 4, List.of(new RingMember("a", 1, Optional.of("z"))));
        RingReport report = new RingReport(1, 2);
        List<String> keys = List.of("key");
        surface.addFields("field ring --json ", report.json(ring));
        surface.addFields("field ring KEY --json ", report.json(ring, keys));
        surface.addFields(
                "field ring --what-if --json ", report.json(WhatIf.of(ring, ProposedChange.parse("add:b")), keys));
        RuleVerdict verdict = new RuleVerdict(Rule.C1, true, List.of(new RuleVerdict.Breach("scenario", "what")));
        surface.addFields("field conform --json .rules[]", verdict.toJson());
        surface.addFields("field conform --json .warnings[]", new RuleVerdict.Breach("scenario", "what").toJson());
    }
}
