package dev.carabiner.api.ways;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockException;
import dev.carabiner.build.Programs;
import dev.carabiner.client.JavaScript;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Drives one client in another language, in a process that lasts as long as this driver. The first
 * lock of a call names it.
 *
 * <p>The process reads the lines {@code acquire MILLIS LOCK…}, {@code cancel LOCK} and {@code release LOCK}.
 * It may write {@code LOCK granted} and {@code LOCK lost}. It ends each call with {@code LOCK released},
 * {@code LOCK cancelled}, or {@code LOCK failed CODE MESSAGE}. To {@code drop TTL_MILLIS LOCK}, it
 * responds with {@code LOCK dropped}.
 */
final class ScriptDriver implements Driver {
    private static final Path PYTHON = Path.of(".ci/tools/python-oldest/bin/python");

    private final Process process;
    private final PrintWriter input;
    private final Map<String, BlockingQueue<String>> replies = new ConcurrentHashMap<>();

    static Driver javaScript(Target target) throws IOException {
        String node = JavaScript.node().toString();
        return new ScriptDriver(target, node, "--no-warnings", "--expose-gc", "src/test/js/way.js");
    }

    static Driver python(Target target) throws IOException {
        Programs.require(Files.isExecutable(PYTHON), "Python with websockets in .ci/tools");
        return new ScriptDriver(target, PYTHON.toString(), "-B", "-u", "src/test/python/way.py");
    }

    private ScriptDriver(Target target, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PYTHONPATH", "src/main/python");
        builder.environment().put("CARABINER_URL", target.joinedUrls());
        builder.environment().put("CARABINER_CREDENTIAL", target.token().orElse(""));
        process = builder.start();
        input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        new Thread(() -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(this::route)).start();
    }

    @Override
    public void withLocks(List<String> locks, Wait wait, Work work) throws InterruptedException {
        String call = locks.get(0);
        BlockingQueue<String> own = new LinkedBlockingQueue<>();
        replies.put(call, own);
        input.println("acquire " + wait.millis + " " + String.join(" ", locks));
        String reply;
        try {
            reply = own.take();
        } catch (InterruptedException cancelled) {
            input.println("cancel " + call);
            reply = own.take();
        }
        if (reply.equals("granted")) {
            work.run(() -> own.contains("lost"));
            input.println("release " + call);
            do {
                reply = own.take();
            } while (reply.equals("lost"));
        }
        if (!reply.equals("released")) {
            throw new LockException(reply.replaceFirst("^failed (\\w+).*", "$1"), reply);
        }
    }

    @Override
    public void acquireAndDrop(String lock, Duration ttl) throws InterruptedException {
        BlockingQueue<String> own = new LinkedBlockingQueue<>();
        replies.put(lock, own);
        input.println("drop " + ttl.toMillis() + " " + lock);
        assertThat(own.poll(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("dropped");
    }

    @Override
    public void close() {
        input.close(); // The process ends with its input.
    }

    private void route(String line) {
        String[] words = line.split(" ", 2);
        BlockingQueue<String> own = replies.get(words[0]);
        if (own == null) {
            System.err.println(line);
        } else {
            own.add(words[1]);
        }
    }
}
