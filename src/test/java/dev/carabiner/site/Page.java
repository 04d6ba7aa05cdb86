package dev.carabiner.site;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the documents, in Markdown. */
record Page(Path path, String text) {
    static final Path SITE = Path.of("src/site/markdown");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");

    /** A block of code in a page. */
    record Block(String language, String code) {}

    /** The README and all pages of the site. */
    static List<Page> all() {
        try (Stream<Path> pages = Files.list(SITE)) {
            return Stream.concat(
                            Stream.of(Path.of("README.md")),
                            pages.filter(page -> page.toString().endsWith(".md"))
                                    .sorted())
                    .map(Page::read)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static Page named(String name) {
        return read(name.equals("README") ? Path.of("README.md") : SITE.resolve(name + ".md"));
    }

    private static Page read(Path path) {
        try {
            return new Page(path, Files.readString(path));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    List<Block> blocks() {
        return BLOCK.matcher(text)
                .results()
                .map(found -> new Block(found.group(1), found.group(2)))
                .toList();
    }

    List<String> blocks(String language) {
        return blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(Block::code)
                .toList();
    }

    /** The output that follows a block of commands, after at most one line of prose; empty if there is none. */
    String outputOf(String commands) {
        Matcher output = Pattern.compile(
                        Pattern.quote(commands) + "```\\n\\n(?:.+\\n\\n)?```(?:json|text|yaml)\\n(?s)(.*?)```")
                .matcher(text);
        return output.find() ? output.group(1) : "";
    }

    /** The text without its blocks of code. */
    String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    /** The targets of links to other files. */
    List<String> links() {
        return Pattern.compile("\\]\\(([^)#:\\s]+)(?:#[^)]*)?\\)")
                .matcher(prose())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** The targets of links to a section, such as {@code http.md#errors} or {@code #errors}. */
    List<String> sectionLinks() {
        return Pattern.compile("\\]\\(([^)#:\\s]*#[^)]+)\\)")
                .matcher(prose())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Whether a link to a section, made from this page, finds a heading or an explicit anchor. */
    boolean resolves(String sectionLink) {
        String[] parts = sectionLink.split("#", 2);
        Page target = parts[0].isEmpty() ? this : read(path.resolveSibling(parts[0]));
        return target.text.contains("<a id=\"" + parts[1] + "\">")
                || target.prose()
                        .lines()
                        .filter(line -> line.startsWith("#"))
                        .map(Page::anchor)
                        .anyMatch(parts[1]::equals);
    }

    /** Returns the anchor that GitHub gives to a heading. */
    private static String anchor(String heading) {
        return heading.replaceAll("[^\\w -]", "").strip().replace(' ', '-').toLowerCase(Locale.ROOT);
    }

    /** Whether a row of a table follows a blank line, which would end the table too early. */
    boolean hasBrokenTable() {
        Matcher row =
                Pattern.compile("(?m)^\\|.*\\n\\n\\|(?!.*\\n\\|[-:| ]+\\|$)").matcher(prose());
        return row.find();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
