package dev.carabiner.internal.cli;

import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.base.text.Words;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands, and what they share: help, error messages and exit statuses. */
@Command(
        name = "carabiner",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Distributed locks with leases and fencing tokens, membership, and a consistent-hash ring.",
        commandListHeading = "%nCommands:%n",
        footer = {
            "",
            "carabiner COMMAND --help shows the flags of a command.",
            "CARABINER_LOG_LEVEL=debug|info|warning|error|off sets how much is logged to standard error,"
                    + " and CARABINER_LOG_FORMAT=text|json sets the format."
        })
final class CommandTree implements Callable<Integer> {
    private static final System.Logger LOG = System.getLogger(CommandTree.class.getName());

    /** The labels of arguments that may have any bytes: file names, and a command under a lock. */
    private static final Set<String> BYTES = Set.of("FILE", LockRunCommand.COMMAND);

    private final Terminal terminal;

    private CommandTree(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * Runs the command that the arguments of this process name, as the JDK has decoded them, and
     * returns the exit status.
     */
    static int run(Terminal terminal, String... args) {
        String[] given;
        try {
            given = GivenArguments.restore(args);
        } catch (IllegalArgumentException unreadable) {
            terminal.complain(unreadable);
            return ExitStatus.USAGE;
        }
        try {
            return of(terminal, given).execute(given);
        } catch (Error bug) { // Otherwise threads of libraries would keep the process alive.
            return confess(terminal, bug);
        }
    }

    /**
     * Returns the command line for these arguments. If they begin with the name of a command, it has
     * no other one, because reading the flags of all commands takes longer than some commands run.
     */
    static CommandLine of(Terminal terminal, String... args) {
        Map<String, Function<Terminal, Callable<Integer>>> commands = commands();
        Set<String> wanted = args.length > 0 && commands.containsKey(args[0]) ? Set.of(args[0]) : commands.keySet();
        CommandLine line = new CommandLine(new CommandTree(terminal));
        wanted.forEach(name -> line.addSubcommand(
                name, Objects.requireNonNull(commands.get(name)).apply(terminal)));
        // Configure the command line last: its settings apply only to the subcommands that it
        // already has.
        return line.setOut(terminal.out())
                .setErr(terminal.err())
                .setColorScheme(Help.defaultColorScheme(terminal.colours() ? Help.Ansi.ON : Help.Ansi.OFF))
                .setUsageHelpAutoWidth(true)
                .setExpandAtFiles(false) // An argument such as @data belongs to the command that a lock guards.
                .registerConverter(boolean.class, CommandTree::yesOrNo)
                .setExecutionStrategy(parsed -> {
                    requireText(parsed);
                    return new OutputBoundRun(terminal).execute(parsed);
                })
                .setParameterExceptionHandler((mistake, given) -> refuse(terminal, mistake))
                .setExecutionExceptionHandler((bug, command, parsed) -> confess(terminal, bug));
    }

    /** Returns all commands by name, in the order in which the help lists them. */
    private static Map<String, Function<Terminal, Callable<Integer>>> commands() {
        Map<String, Function<Terminal, Callable<Integer>>> commands = new LinkedHashMap<>();
        commands.put("node", NodeCommand::new);
        commands.put("init", InitCommand::new);
        commands.put("demo", DemoCommand::new);
        commands.put("lock", LockRunCommand::new);
        commands.put("locks", LocksCommand::new);
        commands.put("lock-info", LockInfoCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("deadlocks", DeadlocksCommand::new);
        commands.put("break", BreakCommand::new);
        commands.put("partitions", PartitionsCommand::new);
        commands.put("request", RequestCommand::new);
        commands.put("members", MembersCommand::new);
        commands.put("drain", DrainCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("journal", JournalCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("ring", RingCommand::new);
        commands.put("token", TokenCommand::new);
        commands.put("settings", SettingsCommand::new);
        commands.put("conform", ConformCommand::new);
        return commands;
    }

    /** Reads the value of a switch, which a template writes as {@code --form=yes}. */
    private static boolean yesOrNo(String text) {
        if (!Words.isYes(text) && !Words.isNo(text) && !Words.isNothing(text)) {
            throw new TypeConversionException(text + " (expected: true or false, yes or no, on or off)");
        }
        return Words.isYes(text);
    }

    /** Refuses arguments with bytes that are no text, except where any bytes will do. */
    private static void requireText(ParseResult parsed) {
        ParseResult command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        Stream.concat(command.matchedOptions().stream(), command.matchedPositionals().stream())
                .filter(argument -> !BYTES.contains(argument.paramLabel()))
                .forEach(argument -> argument.originalStringValues().stream()
                        .filter(PlatformText::hasRawBytes)
                        .forEach(value -> {
                            String name = argument instanceof OptionSpec option
                                    ? option.longestName()
                                    : argument.paramLabel();
                            throw new ParameterException(
                                    command.commandSpec().commandLine(),
                                    name + ": " + TextTable.printable(value)
                                            + " (expected: UTF-8, or the encoding of the locale)");
                        }));
    }

    /** Called when no command is named. */
    @Override
    public Integer call() {
        of(terminal).usage(terminal.err());
        return ExitStatus.USAGE;
    }

    private static int refuse(Terminal terminal, ParameterException mistake) {
        CommandSpec command = mistake.getCommandLine().getCommandSpec();
        if (mistake instanceof UnmatchedArgumentException unmatched) {
            terminal.complain(unmatched(unmatched, command));
        } else {
            terminal.complain(mistake);
        }
        terminal.err().println("Try: " + command.qualifiedName() + " --help");
        return ExitStatus.USAGE;
    }

    private static String unmatched(UnmatchedArgumentException mistake, CommandSpec command) {
        String argument = mistake.getUnmatched().get(0);
        if (argument.startsWith("-")) {
            return argument + ": unknown flag (expected: " + flags(command) + ")";
        }
        return command.subcommands().isEmpty()
                ? argument + ": unexpected argument (expected: " + flags(command) + ")"
                : argument + ": unknown command (expected: " + commands(command) + ")";
    }

    private static String flags(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden())
                .map(option -> option.longestName())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static String commands(CommandSpec command) {
        return String.join(", ", command.subcommands().keySet());
    }

    private static int confess(Terminal terminal, Throwable bug) {
        LOG.log(System.Logger.Level.ERROR, "internal error", bug); // During the start, this ends the process.
        terminal.complain("internal error: " + bug);
        return ExitStatus.SOFTWARE;
    }
}
