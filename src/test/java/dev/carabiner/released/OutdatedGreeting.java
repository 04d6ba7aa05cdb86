package dev.carabiner.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.binary.Format;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * Greets a member as the newest release does that has no format in common with it. The frames are
 * spelled out, because that release does not change when the mesh does.
 */
public final class OutdatedGreeting {
    private static final byte HELLO = 1;
    private static final byte REFUSED = 3;

    private OutdatedGreeting() {}

    /** Checks that the member names its formats, which the old release logs, then refuses and hangs up. */
    public static void assertRefused(String cluster, int meshPort) throws IOException {
        int newest = Format.OLDEST - 1;
        Buffer hello = Buffer.buffer("""
                {"oldest":%d,"newest":%d,"cluster":"%s","name":"old","life":"old","number":1,"settings":{},"notices":{}}
                """.formatted(newest - 1, newest, cluster));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), meshPort)) {
            socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
            socket.getOutputStream()
                    .write(Buffer.buffer()
                            .appendInt(hello.length())
                            .appendByte(HELLO)
                            .appendBuffer(hello)
                            .getBytes());
            DataInputStream answer = new DataInputStream(socket.getInputStream());

            assertThat(new JsonObject(frame(answer, HELLO)).getMap())
                    .containsEntry("cluster", cluster)
                    .containsEntry("oldest", Format.OLDEST)
                    .containsEntry("newest", Format.NEWEST)
                    .containsKeys("name", "life", "number");
            assertThat(frame(answer, REFUSED))
                    .startsWith("format of messages: %d to %d here, %d to %d there"
                            .formatted(Format.OLDEST, Format.NEWEST, newest - 1, newest));
            assertThat(answer.read()).as("the end of the connection").isNegative();
        }
    }

    private static String frame(DataInputStream in, byte kind) throws IOException {
        int length = in.readInt();
        assertThat(in.readByte()).as("the kind of the frame").isEqualTo(kind);
        return new String(in.readNBytes(length), UTF_8);
    }
}
