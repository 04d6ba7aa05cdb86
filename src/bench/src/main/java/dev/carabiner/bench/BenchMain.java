package dev.carabiner.bench;

import dev.carabiner.bench.driver.Orders;
import dev.carabiner.bench.member.Software;
import dev.carabiner.internal.cli.Main;
import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.StandardStreams;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.io.IOException;
import java.util.List;

/** The entry point of {@code bench.jar}: runs {@link BenchCommand}, or a process that it measures. */
public final class BenchMain {
    /** The only argument of a process that follows the orders on its standard input. */
    static final String MEMBER = "member";

    private BenchMain() {}

    public static void main(String[] args) throws IOException {
        Main.setUpProcess(ExitStatus.FAILED);
        Terminal terminal = Terminal.ofProcess();
        ProcessLog.quiet(terminal.environment());
        int status = ExitStatus.OK;
        if (List.of(args).equals(List.of(MEMBER))) {
            Orders.serve(terminal.out()::println, Software::start);
        } else {
            status = BenchCommand.run(terminal, args);
        }
        StandardStreams.ofProcess().awaitErrors();
        System.exit(status);
    }
}
