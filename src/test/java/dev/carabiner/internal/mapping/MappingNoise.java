package dev.carabiner.internal.mapping;

import dev.carabiner.internal.gateway.Chance;
import dev.carabiner.internal.gateway.StrictJson;
import io.vertx.core.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.regex.Matcher;

/** Gives the mapper of entities messages that are damaged, or any JSON. */
public final class MappingNoise {
    private MappingNoise() {}

    /** Returns false if the text is no JSON. A refusal of the mapper is thrown. */
    public static boolean isRead(Chance chance) {
        String whole =
                Json.encode(SampleMessage.MAPPING.write(SampleMessage.any(new Random(chance.below(1 << 30)), 3)));
        String text = chance.either(
                () -> whole,
                () -> new String(chance.mangled(whole.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8),
                () -> whole.replaceFirst("(?<=:)[^,{}\\[\\]]+(?=})", Matcher.quoteReplacement(chance.json(2))),
                () -> chance.json(4));
        try {
            return SampleMessage.MAPPING.read(StrictJson.ANY.read(text).orElse(null)) != null;
        } catch (StrictJson.Malformed malformed) {
            return false;
        }
    }
}
