package dev.carabiner.internal.cli;

import dev.carabiner.ChildProcess;
import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

/**
 * A command that has run in the process of the test. Tests of signals, streams or the log of a
 * process need a {@link ChildProcess}.
 */
record CommandRun(int status, List<String> out, List<String> err) {
    static CommandRun of(Map<String, String> environment, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err, true), environment, false);
        int status = CommandTree.of(terminal, args).execute(args);
        return new CommandRun(
                status, out.toString().lines().toList(), err.toString().lines().toList());
    }
}
