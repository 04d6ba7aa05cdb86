package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Runs a command, and interrupts it as soon as its results cannot be written: nothing that it could
 * still do would reach its user. A member goes on, because its results are not on standard output.
 */
final class OutputBoundRun implements IExecutionStrategy {
    private static final System.Logger LOG = System.getLogger(OutputBoundRun.class.getName());

    private final Terminal terminal;

    OutputBoundRun(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int execute(ParseResult parsed) {
        ResultWriter out = terminal.out();
        if (parsed.hasSubcommand() && parsed.subcommand().commandSpec().userObject() instanceof NodeCommand) {
            out.onFailure(reason -> LOG.log(
                    System.Logger.Level.WARNING,
                    "standard output: {0}; the member keeps running",
                    reason.getMessage()));
            return new RunLast().execute(parsed);
        }
        Thread command = Thread.currentThread();
        out.onFailure(reason -> command.interrupt());
        try {
            int status = new RunLast().execute(parsed);
            if (out.failure().isEmpty()) {
                return status;
            }
        } catch (ExecutionException stopped) {
            if (out.failure().isEmpty()) {
                throw stopped;
            }
        }
        var _ = Thread.interrupted(); // The interrupt has done its work.
        terminal.complain("standard output: " + out.failure().orElseThrow().getMessage());
        return ExitStatus.OUTPUT;
    }
}
