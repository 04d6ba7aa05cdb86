package dev.carabiner.internal.gateway;

import dev.carabiner.internal.gateway.http.SocketMessages;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A peer that sends exactly the bytes that the test says, without a client library that could
 * correct them.
 */
public final class RawPeer implements Closeable {
    public static final int TEXT = 1;
    public static final int BINARY = 2;
    public static final int CONTINUATION = 0;
    public static final int CLOSE = 8;
    public static final int PING = 9;
    public static final int PONG = 10;

    public final Socket socket = new Socket();
    /** Whether the AsyncAPI document describes the messages of this socket. */
    private boolean documented;

    private final SocketMessages messages = new SocketMessages();

    private final DataInputStream in;

    public RawPeer(int port) throws IOException {
        this(port, 64 << 10);
    }

    public RawPeer(int port, int receiveBuffer) throws IOException {
        socket.setReceiveBufferSize(receiveBuffer);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(20_000);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Sets how long a read may take, in place of 20 s. */
    public void readTimeout(Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
    }

    /** An answer exactly as received. */
    public record Response(int status, List<String> headers, String body) {
        public JsonObject json() {
            return new JsonObject(body);
        }

        public String errorCode() {
            return json().getJsonObject("error").getString("code");
        }

        public String errorMessage() {
            return json().getJsonObject("error").getString("message");
        }

        public String header(String name) {
            String start = name.toLowerCase(Locale.ROOT) + ":";
            return headers.stream()
                    .filter(header -> header.toLowerCase(Locale.ROOT).startsWith(start))
                    .map(header -> header.substring(start.length()).trim())
                    .findFirst()
                    .orElse("");
        }
    }

    /** Sends one request on a new connection, with the usual Host. */
    public static Response request(int port, String method, String target) throws IOException {
        return request(port, method, target, "", "Host: localhost:" + port);
    }

    public static Response request(int port, String method, String target, String body, String... headers)
            throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest(method, target, body, headers);
            return peer.readResponse(method.equals("HEAD"));
        }
    }

    public void sendRequest(String method, String target, String body, String... headers) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        if (bytes.length > 0) {
            head.append("Content-Length: ").append(bytes.length).append("\r\n");
        }
        // Use UTF-8, so that non-ASCII letters in the target are sent as they are.
        send(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        send(bytes);
    }

    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    public Response readResponse(boolean headOnly) throws IOException {
        String first = readLine();
        // Vert.x refuses an unknown protocol with 501, and repeats the name of that protocol as the
        // peer wrote it.
        if (!first.matches("\\S+/[0-9]\\.[0-9] [1-5][0-9][0-9]( .*)?")) {
            throw new IllegalStateException("no status line: " + first);
        }
        int status = Integer.parseInt(first.split(" ", -1)[1]);
        List<String> headers = new ArrayList<>();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            headers.add(line);
        }
        Response head = new Response(status, headers, "");
        String length = head.header("Content-Length");
        if (headOnly || length.isEmpty()) {
            return head;
        }
        byte[] body = in.readNBytes(Integer.parseInt(length));
        return new Response(status, headers, new String(body, StandardCharsets.UTF_8));
    }

    private String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.readUnsignedByte(); b != '\n'; b = in.readUnsignedByte()) {
            if (b != '\r') {
                line.write(b);
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    /** Whether the other side closes the connection, whatever it sends before. */
    public boolean isClosedByPeer() throws IOException {
        try {
            while (in.read() >= 0) {
                // Read on to the end.
            }
            return true;
        } catch (java.net.SocketException reset) {
            return true;
        } catch (java.net.SocketTimeoutException open) {
            return false;
        }
    }

    public Response upgrade(int port, String... more) throws IOException {
        return upgradeAt("/v1/ws", port, more);
    }

    public Response upgradeAt(String path, int port, String... more) throws IOException {
        List<String> headers = new ArrayList<>(List.of(
                "Upgrade: websocket",
                "Connection: Upgrade",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="));
        headers.addAll(List.of(more));
        if (headers.stream().noneMatch(header -> header.startsWith("Host:"))) {
            headers.add("Host: 127.0.0.1:" + port);
        }
        sendRequest("GET", path, "", headers.toArray(String[]::new));
        documented = path.equals("/v1/ws");
        return readResponse(false);
    }

    public void sendText(String text) throws IOException {
        if (documented) {
            messages.sent(text);
        }
        sendFrame(true, TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    public void sendFrame(boolean last, int opcode, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(payload.length + 14);
        frame.put((byte) ((last ? 0x80 : 0) | opcode));
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else if (payload.length < 65_536) {
            frame.put((byte) (0x80 | 126)).putShort((short) payload.length);
        } else {
            frame.put((byte) (0x80 | 127)).putLong(payload.length);
        }
        frame.putInt(0).put(payload); // A mask of zeros.
        byte[] bytes = new byte[frame.flip().remaining()];
        frame.get(bytes);
        send(bytes);
    }

    /**
     * A frame exactly as received. {@code opcode} CLOSE with an empty payload also stands for an
     * end without a close frame.
     */
    public record Frame(int opcode, Buffer payload) {
        public String text() {
            return payload.toString();
        }

        public int closeCode() {
            return opcode == CLOSE && payload.length() >= 2 ? payload.getUnsignedShort(0) : 0;
        }
    }

    public Frame readFrame() throws IOException {
        try {
            int opcode = in.readUnsignedByte() & 0x0F;
            long length = in.readUnsignedByte() & 0x7F;
            if (length == 126) {
                length = in.readUnsignedShort();
            } else if (length == 127) {
                length = in.readLong();
            }
            return new Frame(opcode, Buffer.buffer(in.readNBytes((int) length)));
        } catch (EOFException end) {
            return new Frame(CLOSE, Buffer.buffer());
        }
    }

    /** The next message; skips pings. */
    public JsonObject readJson() throws IOException {
        for (Frame frame = readFrame(); ; frame = readFrame()) {
            if (frame.opcode() == TEXT) {
                JsonObject message = new JsonObject(frame.text());
                if (documented) {
                    messages.heard(message);
                }
                return message;
            }
            if (frame.opcode() == CLOSE) {
                throw new EOFException("closed with " + frame.closeCode());
            }
        }
    }

    /** Reads to the close frame. */
    public int readCloseCode() throws IOException {
        Frame frame = readFrame();
        while (frame.opcode() != CLOSE) {
            frame = readFrame();
        }
        return frame.closeCode();
    }

    /** Reads frames until the stream ends in the middle of one, or without a close frame. */
    public void readToEnd() throws IOException {
        Frame frame = readFrame();
        while (frame.opcode() != CLOSE) {
            frame = readFrame();
        }
        if (frame.payload().length() == 0) {
            throw new EOFException("no close frame");
        }
    }

    /** Ends the connection with a reset instead of an end of stream. */
    public void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
