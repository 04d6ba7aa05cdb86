package dev.carabiner.internal.gateway.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Joins the modules of the JavaScript client into the one file that members serve. The build runs
 * this class, so that it needs no Node. Each module follows those that it imports, all in one scope,
 * and only what {@code client.js} exports stays exported.
 *
 * <p>esbuild does not serve, since the build must run wherever Java does. It is a native program,
 * and its plugin for Maven needs a second one, Deno, of 45 MB.
 *
 * <p>This class reads lines, and relies on nested code being indented. At the top level it accepts:
 *
 * <ul>
 *   <li>{@code import { a, b } from './file.js';} for a file of the same folder, without a cycle;
 *   <li>{@code export { a, b } from './file.js';} in {@code client.js};
 *   <li>a {@code const}, {@code let}, {@code class} or {@code function}, exported or not, that
 *       declares one name. No other module may declare the same.
 * </ul>
 *
 * <p>It refuses all else there, and anywhere {@code import()}, {@code import.meta} and templates of
 * several lines. It does not know the globals: the test {@code served.js} finds a name that hides one.
 */
final class ClientJoiner {
    private static final String ENTRY = "client.js";
    private static final Pattern HEADER = Pattern.compile("(?s)/\\*.*?\\*/\n");
    private static final Pattern NAME = Pattern.compile("[\\w$]+");
    private static final Pattern IMPORT = Pattern.compile(
            "(?m)^(import|export) \\{((?:\\s*[\\w$]+,)*\\s*[\\w$]*\\s*)} from '\\./([\\w-]+\\.js)';\n*");
    private static final Pattern DECLARATION =
            Pattern.compile("(?m)^(export )?((?:const|let|class|(?:async )?function\\*?) ([\\w$]+))");
    private static final Pattern CONTINUATION = Pattern.compile("$|[\\s)\\]}]");
    private static final Pattern MODULE_KEYWORD = Pattern.compile("(?<![.#\\w$])(?:import|export)\\b");
    private static final Pattern BRACKETED = Pattern.compile("[(\\[{][^()\\[\\]{}]*+[)\\]}]");
    private static final Pattern SEVERAL_NAMES = Pattern.compile("(?m)^(?:export )?(?:const|let) [^;,]*+,");

    /** Comments, and strings, templates and regular expressions of one line. A division has a space after it. */
    private static final Pattern NOT_CODE = Pattern.compile("(?s:/\\*.*?\\*/)|//.*|(['\"`])(?:\\\\.|(?!\\1).)*+\\1"
            + "|(?<=[\\s(\\[!])/(?!=? )(?:\\\\.|\\[(?:\\\\.|[^]\n])*+]|[^/\n])++/");

    private final Path folder;
    private final List<String> importers = new ArrayList<>();
    private final Map<String, String> moduleByName = new HashMap<>();
    private final Map<String, Set<String>> exportsByModule = new HashMap<>();
    private final StringBuilder joined = new StringBuilder();

    private ClientJoiner(Path folder) {
        this.folder = folder;
    }

    /**
     * Writes the client beside the files of the dashboard.
     *
     * @param args the directory of the modules, and that of all compiled classes
     */
    public static void main(String[] args) throws IOException {
        Path dashboard = Path.of(args[1], ClientJoiner.class.getPackageName().replace('.', '/'), "dashboard");
        Files.writeString(dashboard.resolve(ENTRY), join(Path.of(args[0])));
    }

    /**
     * Returns {@code client.js} of this folder with all that it imports. Lines end with LF on any system.
     *
     * @throws IllegalArgumentException if a module has a form that cannot be joined
     */
    static String join(Path folder) throws IOException {
        ClientJoiner joiner = new ClientJoiner(folder);
        String entry = joiner.read(ENTRY);
        Matcher comment = HEADER.matcher(entry);
        String header = comment.lookingAt() ? comment.group() : "";
        Set<String> exports = joiner.add(ENTRY, entry.substring(header.length()));
        Matcher declarations = DECLARATION.matcher(joiner.joined);
        return header + declarations.replaceAll(found -> exports.contains(found.group(3)) ? "$0" : "$2");
    }

    private String read(String module) throws IOException {
        return Files.readString(folder.resolve(module)).replace("\r\n", "\n");
    }

    /** Appends the module after those that it imports, and returns the names that it exports. */
    private Set<String> add(String module, String text) throws IOException {
        Set<String> exports = new HashSet<>();
        importers.add(module);
        String uncommented =
                NOT_CODE.matcher(text).replaceAll(found -> found.group().startsWith("/*") ? "" : "$0");
        for (MatchResult statement : IMPORT.matcher(uncommented).results().toList()) {
            List<String> names = NAME.matcher(statement.group(2))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            if (!exportsOf(statement.group(3), module).containsAll(names)) {
                throw refusal(module, statement.group(), "names that " + statement.group(3) + " exports");
            }
            if (statement.group(1).equals("export")) {
                if (!module.equals(ENTRY)) {
                    throw refusal(module, statement.group(), "re-exports only in " + ENTRY);
                }
                exports.addAll(names);
            }
        }
        importers.remove(module);
        String body = IMPORT.matcher(text).replaceAll("").strip();
        exports.addAll(declare(module, checkedCode(module, body)));
        exportsByModule.put(module, exports);
        joined.append("\n// ---- " + module + "\n\n" + body + "\n");
        return exports;
    }

    private Set<String> exportsOf(String module, String importer) throws IOException {
        if (importers.contains(module)) {
            throw refusal(importer, String.join(" -> ", importers) + " -> " + module, "no cycle of imports");
        }
        if (!Files.isRegularFile(folder.resolve(module))) {
            throw refusal(importer, module, "a file in " + folder);
        }
        Set<String> known = exportsByModule.get(module);
        return known != null ? known : add(module, read(module));
    }

    /** Returns the body without comments and literals, if all of it can be joined. */
    private static String checkedCode(String module, String body) {
        String code = NOT_CODE.matcher(body).replaceAll("");
        for (String line : code.lines().toList()) {
            Matcher declaration = DECLARATION.matcher(line);
            boolean declares = declaration.lookingAt();
            if (MODULE_KEYWORD.matcher(line).find(declares ? declaration.end() : 0)) {
                throw refusal(module, line, "import { a, b } from './file.js'; or export before a declaration");
            }
            if (!declares && !CONTINUATION.matcher(line).lookingAt()) {
                throw refusal(module, line, "a const, let, class or function with one name");
            }
            if (line.contains("`")) {
                throw refusal(module, line, "a template that ends on its line");
            }
        }
        Matcher several = SEVERAL_NAMES.matcher(outsideBrackets(code));
        if (several.find()) {
            throw refusal(module, several.group(), "one name, and a semicolon after its value");
        }
        return code;
    }

    private static String outsideBrackets(String code) {
        String outer = BRACKETED.matcher(code).replaceAll("");
        return outer.equals(code) ? code : outsideBrackets(outer);
    }

    /** Reserves the top-level names of the module, and returns the exported ones. */
    private Set<String> declare(String module, String code) {
        Set<String> exports = new HashSet<>();
        for (MatchResult declaration : DECLARATION.matcher(code).results().toList()) {
            String name = declaration.group(3);
            String other = moduleByName.put(name, module);
            if (other != null) {
                throw refusal(module, name, "a top-level name that " + other + " does not declare too");
            }
            if (declaration.group(1) != null) {
                exports.add(name);
            }
        }
        return exports;
    }

    private static IllegalArgumentException refusal(String module, String found, String expected) {
        return new IllegalArgumentException(
                "cannot join " + module + ": " + found.strip() + " (expected: " + expected + ")");
    }
}
