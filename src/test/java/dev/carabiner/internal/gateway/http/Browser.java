package dev.carabiner.internal.gateway.http;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.build.Programs;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A headless Chromium with one page, driven over its DevTools protocol. */
public final class Browser {
    private static final String PROGRAM = "chromium";
    private static final int LONGEST_ANSWER = 1 << 24;

    private final Process process;
    /** Kept, because Vert.x closes the sockets of a client that is no longer referenced. */
    @SuppressWarnings("unused")
    private final WebSocketClient client;

    private final WebSocket socket;
    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, Promise<JsonObject>> calls = new ConcurrentHashMap<>();
    /** Exceptions that no script of the page has caught, and what its policy has blocked. */
    private final List<String> faults = new CopyOnWriteArrayList<>();

    private JsonObject firstScript = new JsonObject().put("identifier", "");

    private Browser(Process process, WebSocketClient client, WebSocket socket) {
        this.process = process;
        this.client = client;
        this.socket = socket;
        socket.textMessageHandler(this::hear);
    }

    public static void require() {
        Programs.require(PROGRAM);
    }

    /**
     * Starts a browser with an empty page.
     *
     * @param profile an empty folder, which must outlive the browser
     * @param switches further ones for Chromium's command line
     */
    public static Browser start(Vertx vertx, Path profile, String... switches) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                PROGRAM,
                "--headless=new",
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox"); // Chromium refuses to start otherwise.
        }
        command.addAll(List.of(switches));
        command.add("about:blank");
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Path portFile = profile.resolve("DevToolsActivePort");
            Await.until("Chromium has a port", () -> isWritten(portFile));
            int port = Integer.parseInt(Files.readAllLines(portFile).get(0));
            WebSocketClientOptions options =
                    new WebSocketClientOptions().setMaxFrameSize(LONGEST_ANSWER).setMaxMessageSize(LONGEST_ANSWER);
            WebSocketConnectOptions page = new WebSocketConnectOptions()
                    .setHost("127.0.0.1")
                    .setPort(port)
                    .setURI(pagePath(port))
                    .setAllowOriginHeader(false); // Chromium refuses those who seem to be web pages.
            WebSocketClient client = vertx.createWebSocketClient(options);
            Browser browser = new Browser(process, client, Await.result(client.connect(page)));
            browser.call("Runtime.enable", new JsonObject());
            browser.call("Log.enable", new JsonObject());
            browser.call("Page.enable", new JsonObject());
            return browser;
        } catch (Exception | Error failure) {
            process.destroyForcibly();
            throw failure;
        }
    }

    private static boolean isWritten(Path file) {
        try {
            return Files.exists(file) && Files.readAllLines(file).size() > 1;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static String pagePath(int port) throws IOException {
        return new JsonArray(RawPeer.request(port, "GET", "/json/list").body())
                .stream()
                        .map(JsonObject.class::cast)
                        .filter(target -> target.getString("type").equals("page"))
                        .map(target -> "/devtools/page/" + target.getString("id"))
                        .findFirst()
                        .orElseThrow();
    }

    private void hear(String text) {
        JsonObject message = new JsonObject(text);
        Promise<JsonObject> call = message.containsKey("id") ? calls.remove(message.getInteger("id")) : null;
        if (call != null) {
            call.complete(message);
        } else if ("Runtime.exceptionThrown".equals(message.getString("method"))) {
            faults.add(text);
        } else if ("Log.entryAdded".equals(message.getString("method")) && text.contains("Content Security Policy")) {
            faults.add(text);
        }
    }

    @CanIgnoreReturnValue
    private JsonObject call(String method, JsonObject params) throws Exception {
        Promise<JsonObject> answer = Promise.promise();
        int id = ids.incrementAndGet();
        calls.put(id, answer);
        JsonObject request =
                new JsonObject().put("id", id).put("method", method).put("params", params);
        Await.result(socket.writeTextMessage(request.encode()));
        return Await.result(answer.future()).getJsonObject("result", new JsonObject());
    }

    public void open(String url) throws Exception {
        open(url, "");
    }

    /** Opens a page, and runs a script in it before any of its own. */
    public void open(String url, String script) throws Exception {
        call("Page.removeScriptToEvaluateOnNewDocument", firstScript);
        firstScript = call("Page.addScriptToEvaluateOnNewDocument", new JsonObject().put("source", script));
        call("Page.navigate", new JsonObject().put("url", url));
    }

    /** Clicks on the first element that matches the selector. */
    public void click(String selector) throws Exception {
        evaluate("document.querySelector(`" + selector + "`).click()");
    }

    /** Replaces the text in the field with this id. */
    public void type(String id, String text) throws Exception {
        evaluate("(it => { it.value = `" + text
                + "`; it.dispatchEvent(new Event('input')); })(document.getElementById('" + id + "'))");
    }

    /**
     * Sets how the pages are shown.
     *
     * @param width of the window, in pixels
     * @param scheme {@code light} or {@code dark}, as the user prefers
     */
    public void show(int width, String scheme) throws Exception {
        call(
                "Emulation.setDeviceMetricsOverride",
                new JsonObject()
                        .put("width", width)
                        .put("height", 1_000)
                        .put("deviceScaleFactor", 1)
                        .put("mobile", false));
        JsonObject preference =
                new JsonObject().put("name", "prefers-color-scheme").put("value", scheme);
        call("Emulation.setEmulatedMedia", new JsonObject().put("features", new JsonArray().add(preference)));
    }

    /** Evaluates an expression in the page, and returns its value as text. Awaits a promise. */
    @CanIgnoreReturnValue
    public String evaluate(String expression) throws Exception {
        JsonObject answer = call(
                "Runtime.evaluate",
                new JsonObject()
                        .put("expression", "(async () => String(" + expression + "))()")
                        .put("awaitPromise", true)
                        .put("returnByValue", true));
        if (answer.containsKey("exceptionDetails")) {
            throw new AssertionError(expression + ": " + answer.getJsonObject("exceptionDetails"));
        }
        return answer.getJsonObject("result", new JsonObject()).getString("value", "");
    }

    /** The visible text of the element with this id; empty if there is none, or if it is hidden. */
    public String text(String id) throws Exception {
        return evaluate("(it => it?.checkVisibility() ? it.innerText ?? it.textContent : '')(document.getElementById('"
                + id + "'))");
    }

    /** Waits until the visible text of the element contains this. */
    public void awaitText(String id, String expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        String text = text(id);
        while (!text.contains(expected)) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("#" + id + ": " + text + " (expected: " + expected + "); " + faults);
            }
            TimeUnit.MILLISECONDS.sleep(50);
            text = text(id);
        }
    }

    /** Waits until an expression has this value. */
    public void awaitValue(String expression, String expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        for (String value = evaluate(expression); !value.equals(expected); value = evaluate(expression)) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(expression + ": " + value + " (expected: " + expected + "); " + faults);
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** Loads the page anew, and waits until the old one is gone. */
    public void reload() throws Exception {
        evaluate("window.beforeReload = true");
        call("Page.reload", new JsonObject());
        awaitValue("window.beforeReload", "undefined");
    }

    /** Closes the tab of the page, and leaves the browser running. Only {@link #end} may follow. */
    public void closeTab() throws Exception {
        call("Target.createTarget", new JsonObject().put("url", "about:blank"));
        // The tab may be gone before it has responded.
        JsonObject request = new JsonObject().put("id", ids.incrementAndGet()).put("method", "Page.close");
        Await.result(socket.writeTextMessage(request.encode()));
    }

    public List<String> faults() {
        return List.copyOf(faults);
    }

    /** Ends the browser with all its processes, so that none writes into the profile any more. */
    public void end() throws Exception {
        List<ProcessHandle> processes = new ArrayList<>(process.descendants().toList());
        processes.add(process.toHandle());
        process.destroy();
        for (ProcessHandle one : processes) {
            var _ = one.onExit().completeOnTimeout(one, 3, TimeUnit.SECONDS).get();
            if (one.isAlive()) {
                one.destroyForcibly();
            }
        }
    }
}
