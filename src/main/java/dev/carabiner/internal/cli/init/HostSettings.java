package dev.carabiner.internal.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.settings.JoinAddress;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Works out the settings that the hosts have after a run. Writes nothing.
 *
 * @param known the hosts that have settings now
 * @param first the flags with which those were written
 */
record HostSettings(Path root, Map<Host, ParsedOptions> known, Layout first, Findings findings) {
    private static final String JOIN = "cluster.join";

    /** Returns the texts for these hosts. With {@code --renew}, old hosts get further HTTP names too. */
    Map<Host, SettingsText> after(ClusterFolder.Wish wish, HostChange change, List<Host> hosts) throws IOException {
        Map<Host, SettingsText> texts = new LinkedHashMap<>();
        for (Host host : hosts) {
            Optional<Host> old = known.keySet().stream()
                    .filter(each -> each.name().equals(host.name()))
                    .findFirst();
            texts.put(host, old.isPresent() ? updated(old.get(), host, wish) : created(host, wish.layout(), hosts));
        }
        Map<Host, ParsedOptions> loaded = load(texts);
        loaded.forEach((host, settings) -> {
            List<JoinAddress> join = settings.cluster().join();
            if (join.size() < 3 || join.stream().anyMatch(entry -> change.isGone(entry.host()))) {
                texts.computeIfPresent(host, (same, text) -> text.with(JOIN, change.join(join, loaded)));
            }
        });
        return texts;
    }

    static Map<Host, ParsedOptions> load(Map<Host, SettingsText> texts) throws IOException {
        Map<Host, ParsedOptions> loaded = new LinkedHashMap<>();
        for (Map.Entry<Host, SettingsText> text : texts.entrySet()) {
            loaded.put(text.getKey(), text.getValue().load());
        }
        return loaded;
    }

    private SettingsText updated(Host old, Host host, ClusterFolder.Wish wish) throws IOException {
        SettingsText text = read(old);
        ParsedOptions.Http http = Objects.requireNonNull(known.get(old)).http();
        if (!old.equals(host)) {
            text = text.with("cluster.host", host.address());
            if (old.isAt(http.host())) {
                text = text.with("http.host", host.address());
            } else {
                findings.notes().add(host.name() + " keeps http.host: " + http.host());
            }
        }
        if (wish.renew() && !http.names().containsAll(wish.httpNames())) {
            text = text.with(
                    "http.names",
                    Stream.concat(http.names().stream(), wish.httpNames().stream())
                            .distinct()
                            .toList());
        }
        return text;
    }

    private SettingsText created(Host host, Layout layout, List<Host> hosts) throws IOException {
        List<String> join = known.values().stream()
                .findFirst()
                .map(other -> other.cluster().join().stream().map(JoinAddress::toString))
                .orElseGet(() -> hosts.stream().map(each -> each.at(FileTexts.MESH_PORT)))
                .toList();
        SettingsText text = pristine(host, join, layout);
        Map<String, List<String>> edits = edits();
        Map<String, String> usual = pristine(host, join, first).values();
        // The flags of this run win.
        text.values().forEach((key, value) -> {
            if (!value.equals(usual.get(key))) {
                edits.remove(key);
            }
        });
        for (Map.Entry<String, List<String>> edit : edits.entrySet()) {
            List<String> values = edit.getValue();
            if (Collections.frequency(values, values.get(0)) == known.size()
                    && !edit.getKey().equals("cluster.form")) {
                text = text.withJson(edit.getKey(), values.get(0));
                findings.notes().add(host.name() + " has got your edit of " + edit.getKey());
            } else {
                findings.notes()
                        .add(host.name() + " has not got your edit of " + edit.getKey()
                                + ", which the other hosts do not share");
            }
        }
        return text;
    }

    /** Returns each setting that was edited, with its value on each host that has edited it. */
    private Map<String, List<String>> edits() throws IOException {
        Map<String, List<String>> edits = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Host host : known.keySet()) {
            Map<String, String> written = pristine(host, List.of(), first).values();
            Map<String, String> now = read(host).values();
            written.keySet().forEach(key -> now.putIfAbsent(key, "null"));
            now.forEach((key, value) -> {
                if (!value.equals(written.get(key))) {
                    edits.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
                }
            });
        }
        edits.remove(JOIN);
        return edits;
    }

    private SettingsText pristine(Host host, List<String> join, Layout layout) {
        return new SettingsText(
                fileOf(host), FileText.of(FileTexts.settings(host, join, layout).getBytes(UTF_8)));
    }

    private SettingsText read(Host host) throws IOException {
        return new SettingsText(fileOf(host), FileText.of(Files.readAllBytes(fileOf(host))));
    }

    private Path fileOf(Host host) {
        return root.resolve(host.name()).resolve(ClusterFolder.SETTINGS);
    }
}
