package dev.carabiner.internal.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.internal.access.ApiToken;
import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.access.TokenFile;
import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's variables, and the token in them. */
record AdminFile(Path root, FolderWriter writer, Findings findings) {
    private static final String SUBJECT = "admin";
    private static final Pattern URLS = Pattern.compile("(?m)^((?:export )?CARABINER_URL=)['\"]?([^'\"\\s]*)['\"]?");
    private static final Pattern TOKEN = Pattern.compile("(?m)^[^#\\n]*(cbn_[\\w-]+)");

    void write(HostChange change, Map<Host, ParsedOptions> hosts) throws IOException {
        Path file = root.resolve(ClusterFolder.ADMIN);
        Map<String, String> subjects = TokenFile.subjects(root.resolve(ClusterFolder.TOKENS));
        List<String> urls = urlsOf(hosts);
        if (Files.exists(file)) {
            String text = FolderWriter.read(file);
            writer.put(
                    file,
                    URLS.matcher(text)
                            .replaceAll(line -> Matcher.quoteReplacement(updated(line, change, urls)))
                            .getBytes(UTF_8));
            if (TOKEN.matcher(text).results().anyMatch(token -> !subjects.containsKey(ApiToken.hash(token.group(1))))) {
                findings.faults().add("the token in admin.env is revoked. Delete that file to get a new one");
            }
        } else {
            writer.add(file, withNewToken(urls));
            if (subjects.containsValue(SUBJECT)) {
                findings.notes()
                        .add(
                                "the former admin token is still valid. To revoke it, delete the earlier entry for admin in tokens.yaml, and run init again");
            }
        }
    }

    static List<String> urlsOf(Map<Host, ParsedOptions> hosts) {
        return hosts.entrySet().stream()
                .flatMap(host -> urlOf(host.getKey(), host.getValue()).stream())
                .toList();
    }

    private static Optional<String> urlOf(Host host, ParsedOptions settings) {
        Host gateway = settings.http().host().matches("[0.:]+")
                ? host
                : new Host(host.name(), settings.http().host());
        return settings.http()
                .port()
                .map(port -> (settings.http().tls().isPresent() ? "https://" : "http://") + gateway.at(port.number()));
    }

    private static String updated(MatchResult line, HostChange change, List<String> all) {
        List<String> old = List.of(line.group(2).split(","));
        List<String> kept = old.stream()
                .filter(url -> !change.isGone(url.replaceAll("^\\w+://\\[?|]?(?::\\d+)?/?$", "")))
                .toList();
        return kept.equals(old)
                ? line.group()
                : line.group(1)
                        + ShellWords.quote(Stream.concat(kept.stream(), all.stream())
                                .distinct()
                                .collect(Collectors.joining(",")));
    }

    private String withNewToken(List<String> urls) throws IOException {
        NewToken admin = NewToken.of(SUBJECT, List.of("admin"), Optional.empty());
        admin.addTo(root.resolve(ClusterFolder.TOKENS));
        return text(urls, root.resolve(ClusterFolder.CA), admin.token());
    }

    static String text(List<String> urls, Path ca, String token) {
        return """
                # Load this file with ". admin.env". Its token may do everything in the cluster.
                export CARABINER_URL=%s
                export CARABINER_CACERT=%s
                export CARABINER_CREDENTIAL=%s
                """.formatted(
                ShellWords.quote(String.join(",", urls)), ShellWords.quote(ca.toString()), ShellWords.quote(token));
    }
}
