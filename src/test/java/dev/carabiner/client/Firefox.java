package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A headless Firefox with one tab, driven over WebDriver BiDi. It accepts any certificate. */
final class Firefox implements AutoCloseable {
    private final ChildProcess process;
    private final WebSocketClient client;
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final WebSocket socket;
    private final String tab;

    Firefox(Vertx vertx, Path profile) throws Exception {
        String program = Programs.find("firefox-esr").isPresent() ? "firefox-esr" : "firefox";
        Programs.require(program);
        int port = TestCluster.freePorts(1).element();
        ProcessBuilder command = new ProcessBuilder(
                program, "--headless", "--profile", profile.toString(), "--remote-debugging-port=" + port);
        command.environment().put("HOME", profile.toString());
        process = ChildProcess.start(profile, command);
        client = vertx.createWebSocketClient();
        try {
            process.awaitError("WebDriver BiDi listening", TestJvm.TIMEOUT);
            socket = TestCluster.await(client.connect(new WebSocketConnectOptions()
                    .setHost("127.0.0.1")
                    .setPort(port)
                    .setURI("/session")
                    .setAllowOriginHeader(false)));
            socket.textMessageHandler(responses::add);
            call(
                    "session.new",
                    JsonObject.of(
                            "capabilities", JsonObject.of("alwaysMatch", JsonObject.of("acceptInsecureCerts", true))));
            tab = call("browsingContext.create", JsonObject.of("type", "tab")).getString("context");
        } catch (Exception | Error failure) {
            close();
            throw failure;
        }
    }

    void open(String url) throws InterruptedException {
        call("browsingContext.navigate", JsonObject.of("context", tab, "url", url, "wait", "complete"));
    }

    void reload() throws InterruptedException {
        call("browsingContext.reload", JsonObject.of("context", tab, "wait", "complete"));
    }

    void run(String statements) throws InterruptedException {
        JsonObject outcome = call(
                "script.evaluate",
                JsonObject.of(
                        "expression",
                        "(async () => {" + statements + "})()",
                        "target",
                        JsonObject.of("context", tab),
                        "awaitPromise",
                        true));
        assertThat(outcome.getString("type")).as("%s", outcome).isEqualTo("success");
    }

    @CanIgnoreReturnValue
    private JsonObject call(String method, JsonObject params) throws InterruptedException {
        TestCluster.await(socket.writeTextMessage(
                JsonObject.of("id", 1, "method", method, "params", params).encode()));
        String response = responses.poll(TestJvm.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(response).as(method).contains("\"result\"");
        return new JsonObject(response).getJsonObject("result");
    }

    @Override
    public void close() {
        process.process().descendants().forEach(ProcessHandle::destroyForcibly);
        process.close();
        var _ = process.process().onExit().join();
    }
}
