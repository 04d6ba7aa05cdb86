package app;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.carabiner.Carabiner;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import java.util.Locale;
import java.util.Map;

/** Changes the mapper of Vert.x and the default locale, and then runs two members and a client. */
public final class OwnMapper {
    private OwnMapper() {}

    public static void main(String[] args) {
        Locale.setDefault(Locale.forLanguageTag("tr-TR-u-nu-arab")); // A dotless i, and other digits.
        DatabindCodec.mapper()
                .enable(DeserializationFeature.USE_BIG_INTEGER_FOR_INTS)
                .registerModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance));

        CarabinerOptions options = CarabinerOptions.load(System.getenv(), Map.of());
        Carabiner first = Carabiner.join(new VertxOptions(), options).await();
        CarabinerOptions nonVoter = options.with(Map.of("cluster.meshPort", "0", "cluster.port", "0", "data.dir", ""));
        Carabiner second = Carabiner.join(new VertxOptions(), nonVoter).await();
        CarabinerClient client = CarabinerClient.connect(first.vertx(), ClientOptions.of(second.http()))
                .await();
        JsonObject metadata = JsonObject.of("order", JsonObject.of("id", 42L));
        client.call("lock.acquire", JsonObject.of("lock", "caf\u00e9", "wait", 60_000L, "metadata", metadata))
                .await();

        EventBus bus = first.vertx().eventBus();
        JsonObject get = JsonObject.of("op", "lock.get", "args", JsonObject.of("lock", "caf\u00e9"));
        for (int turn = 1; turn <= 2; turn++) { // The members take turns.
            JsonObject lock = bus.<JsonObject>request("carabiner", get).await().body();
            JsonObject holder = lock.getJsonArray("holders").getJsonObject(0);
            System.out.println("turn " + turn + ": " + holder.getLong("token") + " " + holder.getValue("metadata"));
        }
    }
}
