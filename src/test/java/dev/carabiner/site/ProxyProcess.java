package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ProgramRun;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.gateway.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A running reverse proxy in front of one member. */
public final class ProxyProcess implements AutoCloseable {
    private static final String CONFIGURATION = "proxy.conf";
    private static final String LOG = "log";

    private final ProxyProgram program;
    private final Path directory;
    private final int member;
    private final int port;
    private final Process process;

    private ProxyProcess(ProxyProgram program, Path directory, int member, int port, Process process) {
        this.program = program;
        this.directory = directory;
        this.member = member;
        this.port = port;
        this.process = process;
    }

    /** Starts a proxy with its files in this directory. Ends the test if the program is missing. */
    static ProxyProcess start(ProxyProgram program, Path directory, int member) throws Exception {
        return start(program, directory, member, UnaryOperator.identity());
    }

    /** Starts nginx with the member under {@code /tools}, as the page "Behind a proxy" describes it. */
    public static ProxyProcess startWithPrefix(Path directory, int member) throws Exception {
        String map = Page.named("proxies").blocks("nginx").get(1);
        return start(
                ProxyProgram.NGINX,
                directory,
                member,
                usual -> usual.replace("upstream carabiner", map + "upstream carabiner")
                        .replace("location /", "location /tools/")
                        .replace("http://carabiner", "http://carabiner$below_tools")
                        .replace("X-Forwarded-Prefix \"\"", "X-Forwarded-Prefix /tools"));
    }

    private static ProxyProcess start(ProxyProgram program, Path directory, int member, UnaryOperator<String> edit)
            throws Exception {
        int port = TestCluster.freePorts(1).element();
        String configuration = edit.apply(program.configuration(List.of(port), member));
        Path file = Files.writeString(directory.resolve(CONFIGURATION), configuration);
        ProcessBuilder builder = new ProcessBuilder(program.command(file))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(LOG).toFile());
        // Caddy would keep its state in the home of the user.
        builder.environment().put("XDG_CONFIG_HOME", directory.toString());
        builder.environment().put("XDG_DATA_HOME", directory.toString());
        ProxyProcess proxy = new ProxyProcess(program, directory, member, port, builder.start());
        try {
            proxy.awaitOpen(port);
            return proxy;
        } catch (Exception | Error failure) {
            proxy.close();
            throw failure;
        }
    }

    public int port() {
        return port;
    }

    String log() throws IOException {
        return Files.readString(directory.resolve(LOG));
    }

    /** Ends the proxy with SIGTERM. */
    void stop() throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    /** Has the proxy load a configuration with a second port, which shows when it has done so. */
    void reload() throws IOException, InterruptedException {
        int second = TestCluster.freePorts(1).element();
        Files.writeString(directory.resolve(CONFIGURATION), program.configuration(List.of(port, second), member));
        ProgramRun signal =
                ProgramRun.of("", Map.of(), "sh", "-c", "kill -" + program.reloadSignal + " " + process.pid());
        assertThat(signal.status()).isZero();
        awaitOpen(second);
    }

    /** Ends the proxy and its workers with SIGKILL. */
    void kill() {
        List<ProcessHandle> workers = process.descendants().toList();
        process.destroyForcibly().onExit().join(); // First, or it would replace its workers.
        workers.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            kill();
        }
    }

    private void awaitOpen(int listened) throws IOException, InterruptedException {
        Await.until("the proxy", () -> isOpen(listened) || !process.isAlive());
        assertThat(process.isAlive()).as(log()).isTrue();
    }

    private static boolean isOpen(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
