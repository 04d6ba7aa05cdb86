package dev.carabiner.released;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the names that no table in the code lists: from constants, literals, JavaScript and Spring's metadata. */
final class SourceSurface {
    private static final Path JAVA = Path.of("src/main/java/dev/carabiner");
    private static final Path SCRIPTS = Path.of("src/main/js");
    private static final Path SPRING = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    private static final String SERVED_CLIENT = "/dev/carabiner/internal/gateway/http/dashboard/client.js";

    private SourceSurface() {}

    static void addTo(Surface surface) throws IOException, ReflectiveOperationException {
        surface.add("address of requests", constant("gateway.eventbus.EventBusGateway", "ADDRESS"));
        surface.add("address of lock events", constant("hazelcast.ClusterMember", "LOCK_EVENTS"));
        surface.add("address of member events", constant("membership.MembershipVerticle", "MEMBERS_EVENTS"));
        surface.add("address of ring events", constant("membership.MembershipVerticle", "RING_EVENTS"));
        surface.add("address of the map of registers", constant("consensus.host.RegisterMap", "NAME"));
        surface.add("socket subprotocol", constant("gateway.ws.JsonFrames", "NAME"));
        for (String code : List.of("GOING_AWAY", "MOVED", "UNAUTHENTICATED")) {
            surface.add("socket close code " + code, constant("gateway.ws.WebSocketConnection", code));
        }
        literals(JAVA, "CARABINER_[A-Z_]+").forEach(name -> surface.add("variable " + name));
        literals(JAVA.resolve("internal/gateway/ws"), "/\\w[\\w/{}]+").forEach(path -> surface.add("route " + path));
        declarations(surface);
        definitions(surface);
        springProperties(surface);
    }

    private static String constant(String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName("dev.carabiner.internal." + type).getDeclaredField(name);
        field.setAccessible(true);
        return "= " + field.get(null);
    }

    private static List<String> literals(Path folder, String regex) throws IOException {
        List<String> literals = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                find("\"(" + regex + ")\"", Files.readString(file)).forEach(found -> literals.add(found.group(1)));
            }
        }
        return literals;
    }

    /** The types that the JavaScript client ships, with their members. */
    private static void declarations(Surface surface) throws IOException {
        String types = Files.readString(SCRIPTS.resolve("client.d.ts"));
        find("^export \\w+ (\\w+)", types).forEach(found -> surface.add("script " + found.group(1), "declared"));
        for (MatchResult type : find("^export (?:class|interface) (\\w+)(.*?)^}", types)) {
            String name = "script " + type.group(1);
            for (MatchResult member : find("^  (?:readonly )?(\\w+)(\\??)[(<:]", type.group(2))) {
                surface.add(name + "." + member.group(1), "declared");
                if (name.endsWith("Options") && member.group(2).isEmpty()) {
                    surface.add(name, "requires " + member.group(1));
                }
            }
        }
    }

    /** The exports of the client itself, and those of its methods and fields that are declared. */
    private static void definitions(Surface surface) throws IOException {
        String code;
        try (InputStream served = SourceSurface.class.getResourceAsStream(SERVED_CLIENT)) {
            code = new String(served.readAllBytes(), StandardCharsets.UTF_8);
        }
        find("^export (?:async )?\\w+ (\\w+)", code)
                .forEach(found -> surface.add("script " + found.group(1), "exported"));
        for (MatchResult type : find("^(?:export )?class (\\w+)(.*?)^}", code)) {
            find("^  (?:async |get |  this\\.)?(\\w+)(?:\\(| =|;)", type.group(2)).stream()
                    .map(member -> "script " + type.group(1) + "." + member.group(1))
                    .filter(surface::has)
                    .forEach(name -> surface.add(name, "defined"));
        }
    }

    private static void springProperties(Surface surface) throws IOException {
        for (Object each : new JsonObject(Files.readString(SPRING)).getJsonArray("properties")) {
            JsonObject property = (JsonObject) each;
            String name = "spring " + property.getString("name");
            surface.add(name, "takes " + property.getString("type"));
            if (property.containsKey("defaultValue")) {
                surface.add(name, "default " + property.getValue("defaultValue"));
            }
        }
    }

    private static List<MatchResult> find(String regex, String text) {
        return Pattern.compile(regex, Pattern.MULTILINE | Pattern.DOTALL)
                .matcher(text)
                .results()
                .toList();
    }
}
