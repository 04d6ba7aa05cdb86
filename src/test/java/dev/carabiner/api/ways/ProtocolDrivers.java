package dev.carabiner.api.ways;

import static dev.carabiner.api.ways.Driver.result;

import dev.carabiner.LockException;
import dev.carabiner.api.ways.Driver.Target;
import dev.carabiner.api.ways.Driver.Work;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;

/** Drives the ways without a client. They use the first URL, retry nothing, and learn of a loss from a renewal. */
final class ProtocolDrivers {
    private ProtocolDrivers() {}

    private interface Gateway {
        JsonObject call(String op, JsonObject args) throws Exception;
    }

    /** An interrupt closes the connection. */
    static Driver http(Target target) {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Gateway gateway = (op, args) -> {
            JsonObject body = args.copy();
            String path = "/v1/locks/" + body.remove("lock") + op.replace("lock.", "/");
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            URI.create(target.urls().get(0) + path))
                    .POST(BodyPublishers.ofString(body.encode()));
            target.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
            try {
                return unlessError(new JsonObject(
                        client.send(request.build(), BodyHandlers.ofString()).body()));
            } catch (ConnectException refused) {
                throw new LockException("no_connection", refused.toString());
            }
        };
        return (locks, wait, work) -> withLease(gateway, newLease(locks.get(0)), wait, work);
    }

    /** Each call has a socket of its own, which an interrupt closes. */
    static Driver webSocket(Target target) {
        HttpClient client = HttpClient.newHttpClient();
        return (locks, wait, work) -> {
            Responses responses = new Responses();
            WebSocket socket = connect(client, target, responses);
            Gateway gateway = (op, args) -> {
                socket.sendText(JsonObject.of("id", 1, "op", op, "args", args).encode(), true)
                        .get();
                return unlessError(responses.queue.take()).getJsonObject("result");
            };
            try {
                withLease(gateway, newLease(locks.get(0)), wait, work);
            } finally {
                socket.abort();
            }
        };
    }

    /** An interrupt sends {@code lock.cancel}. */
    static Driver eventBus(Target target) {
        long timeoutMillis = 2 * Wait.LONG.millis;
        DeliveryOptions delivery =
                new DeliveryOptions().setSendTimeout(timeoutMillis).addHeader("timeout", "" + timeoutMillis);
        Gateway gateway = (op, args) -> {
            JsonObject request = JsonObject.of("op", op, "args", args);
            try {
                return result(target.member().vertx().eventBus().<JsonObject>request("carabiner", request, delivery))
                        .body();
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof ReplyException reply && reply.failureCode() > 0) {
                    String text = String.valueOf(reply.getMessage());
                    throw new LockException(text.substring(0, text.indexOf(':')), text);
                }
                throw failed;
            }
        };
        return (locks, wait, work) -> {
            JsonObject lease = newLease(locks.get(0));
            try {
                withLease(gateway, lease, wait, work);
            } catch (InterruptedException cancelled) {
                gateway.call("lock.cancel", lease);
                throw cancelled;
            }
        };
    }

    private static JsonObject newLease(String lock) {
        return JsonObject.of("lock", lock, "leaseId", UUID.randomUUID().toString());
    }

    private static void withLease(Gateway gateway, JsonObject lease, Wait wait, Work work) throws Exception {
        JsonObject granted = gateway.call("lock.acquire", lease.copy().put("wait", wait.millis));
        JsonObject grant = lease.copy().put("token", granted.getLong("token"));
        work.run(() -> {
            try {
                gateway.call("lock.renew", grant);
                return false;
            } catch (LockException refused) {
                return refused.code().equals("lost");
            }
        });
        gateway.call("lock.release", grant);
    }

    private static JsonObject unlessError(JsonObject response) {
        JsonObject error = response.getJsonObject("error");
        if (error != null) {
            throw new LockException(error.getString("code"), error.getString("message"));
        }
        return response;
    }

    private static WebSocket connect(HttpClient client, Target target, Responses responses) throws Exception {
        WebSocket.Builder builder = client.newWebSocketBuilder();
        target.token().ifPresent(token -> builder.header("Authorization", "Bearer " + token));
        try {
            return builder.buildAsync(URI.create(target.urls().get(0).replace("http:", "ws:") + "/v1/ws"), responses)
                    .get();
        } catch (ExecutionException failed) {
            boolean denied = failed.getCause() instanceof WebSocketHandshakeException refused
                    && refused.getResponse().statusCode() == 401;
            throw new LockException(denied ? "denied" : "no_connection", failed.toString());
        }
    }

    private static final class Responses implements WebSocket.Listener {
        private final BlockingQueue<JsonObject> queue = new LinkedBlockingQueue<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                JsonObject message = new JsonObject(text.toString());
                text.setLength(0);
                if (!message.containsKey("event")) {
                    queue.add(message);
                }
            }
            return WebSocket.Listener.super.onText(socket, part, last);
        }
    }
}
