package dev.carabiner.internal.cli;

import dev.carabiner.ChildProcess;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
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
        Map<String, String> variables = new HashMap<>(environment);
        // Otherwise a node would take its default directory in the home of the user.
        variables.computeIfAbsent("XDG_STATE_HOME", unset -> TestDirectories.create());
        Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err, true), variables, false);
        int status = CommandTree.of(terminal, args).execute(args);
        return new CommandRun(
                status, out.toString().lines().toList(), err.toString().lines().toList());
    }
}
