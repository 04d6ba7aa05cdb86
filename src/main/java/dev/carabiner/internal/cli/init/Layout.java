package dev.carabiner.internal.cli.init;

import dev.carabiner.internal.base.text.PlatformText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The flags that shape the files of every host. The folder remembers those of its first run.
 *
 * @param httpNames further names under which clients reach each member
 * @param installDir where a host has its files. {@code {name}} stands for the name of its member
 * @param dataDir where a member has its journal, also with {@code {name}}
 */
public record Layout(String cluster, List<String> httpNames, Path installDir, Path dataDir) {
    /** The most entries of a list in the settings. */
    static final int LIST_LIMIT = 100;

    private static final String NAME = "{name}";
    /** A unit of systemd would read most of these as syntax. A brace is a mistyped placeholder. */
    private static final Pattern SPECIAL = Pattern.compile("[\\p{Cc}\"\\\\$:{}]");

    public Layout {
        httpNames = List.copyOf(httpNames);
        require(cluster.matches("[!-~]{1,128}"), "--cluster", cluster, "1 to 128 ASCII characters without spaces");
        require(httpNames.size() <= LIST_LIMIT, "--http-name", httpNames.size() + " names", "at most " + LIST_LIMIT);
        for (String name : httpNames) {
            boolean fits = Host.isDnsName(name.replaceFirst("^\\*\\.", "")) || Host.isIpv4(name);
            require(fits, "--http-name", name, "a DNS name, *.NAME or an IPv4 address, without a port");
        }
    }

    /** Returns the absolute path of a directory, because members run in another working directory. */
    public static Path directory(String flag, String text) {
        require(!text.isBlank(), flag, text, "the path of a directory");
        // The quotes that protect {name} also keep the shell from expanding a tilde.
        String path = text.startsWith("~/") ? System.getProperty("user.home") + text.substring(1) : text;
        String whole = path.startsWith("/") ? path : System.getProperty("user.dir") + "/" + path;
        require(
                PlatformText.isKeptByTheJdk(whole),
                flag,
                whole,
                "only characters that the locale has; set LC_ALL=C.UTF-8");
        return Path.of(path).toAbsolutePath().normalize();
    }

    Path installDir(String name) {
        return forMember("--install-dir", installDir, name);
    }

    Path dataDir(String name) {
        return forMember("--data-dir", dataDir, name);
    }

    private static Path forMember(String flag, Path template, String name) {
        String path = template.toString().replace(NAME, name);
        require(
                !SPECIAL.matcher(path).find(),
                flag,
                path,
                "no control character, none of \" \\ $ : and no braces but " + NAME);
        return Path.of(path);
    }

    static Layout fromJson(String text) {
        JsonObject json = new JsonObject(text);
        return new Layout(
                json.getString("cluster"),
                json.getJsonArray("httpNames").stream().map(String::valueOf).toList(),
                directory("installDir", json.getString("installDir")),
                directory("dataDir", json.getString("dataDir")));
    }

    JsonObject toJson() {
        return JsonObject.of("cluster", cluster, "httpNames", new JsonArray(httpNames))
                .put("installDir", installDir.toString())
                .put("dataDir", dataDir.toString());
    }

    static void require(boolean condition, Object field, Object value, String expected) {
        if (!condition) {
            throw new IllegalArgumentException(field + ": " + value + " (expected: " + expected + ")");
        }
    }
}
