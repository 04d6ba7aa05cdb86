package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.base.text.OwnJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * Prepares the contract for the program. The build runs this class, not the program: reading and
 * writing the YAML would take a member a second of processor time at each start.
 */
final class ContractCompiler {
    private ContractCompiler() {}

    /**
     * Writes both documents beside the classes.
     *
     * @param args the directory of all compiled classes
     */
    public static void main(String[] args) throws IOException {
        Path resources =
                Path.of(args[0], ContractCompiler.class.getPackageName().split("\\."));
        JsonObject document = parsed(Contract.resource("openapi.yaml"));
        JsonObject messages = MessageContract.combined(
                parsed(Contract.resource("asyncapi.yaml")),
                document.getJsonObject("components").getJsonObject("schemas"),
                Contract.operations(document));
        Files.writeString(resources.resolve(Contract.DOCUMENT), OwnJson.text(document));
        Files.writeString(resources.resolve(Contract.MESSAGES), written(messages));
    }

    @SuppressWarnings("unchecked") // Each key in it is a string; the statuses are quoted.
    static JsonObject parsed(String yaml) {
        return new JsonObject(
                (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(yaml));
    }

    private static String written(JsonObject document) {
        DumpSettings blocks = DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setWidth(120)
                .build();
        // Encoded and parsed again, the document has only maps and lists.
        return new Dump(blocks)
                .dumpToString(OwnJson.object(OwnJson.text(document)).getMap());
    }
}
