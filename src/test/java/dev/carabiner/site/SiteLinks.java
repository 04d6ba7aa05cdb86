package dev.carabiner.site;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Makes the links of the rendered pages work, which are written for a browser of the repository.
 * {@code mvn site} runs this file from its source, so it uses only the JDK.
 */
final class SiteLinks {
    /** A link to an example. The site gets a copy of it. */
    static final Pattern EXAMPLE = Pattern.compile("\\.\\./\\.\\./test/java/dev/carabiner/(examples/\\w+\\.java)");

    /** A link to a public class. On the site, it leads to the Javadoc. */
    static final Pattern PUBLIC_CLASS =
            Pattern.compile("\\.\\./\\.\\./main/java/(dev/carabiner/(?!internal/)[\\w/]+)\\.java");

    private static final Pattern HEADING = Pattern.compile("<(h[1-6])>(.*?)</\\1>");

    private SiteLinks() {}

    /** Takes the directory of the site. */
    public static void main(String[] args) throws IOException {
        Path site = Path.of(args[0]);
        Files.createDirectories(site.resolve("examples"));
        try (DirectoryStream<Path> pages = Files.newDirectoryStream(site, "*.html")) {
            for (Path page : pages) {
                String html = Files.readString(page);
                copyExamples(html, site);
                html = EXAMPLE.matcher(html).replaceAll("$1.txt");
                html = PUBLIC_CLASS.matcher(html).replaceAll("apidocs/$1.html");
                Files.writeString(page, withAnchors(html));
            }
        }
    }

    /** Returns the anchor that GitHub gives to a heading. Maven gives it another one. */
    static String anchor(String heading) {
        return heading.replaceAll("[^\\w -]", "").strip().replace(' ', '-').toLowerCase(Locale.ROOT);
    }

    /** The copies end in {@code .txt}, or a browser would download them instead of showing them. */
    private static void copyExamples(String html, Path site) throws IOException {
        for (MatchResult link : EXAMPLE.matcher(html).results().toList()) {
            Files.copy(
                    Path.of("src/site/markdown", link.group()),
                    site.resolve(link.group(1) + ".txt"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static String withAnchors(String html) {
        return HEADING.matcher(html).replaceAll(heading -> {
            String id = " id=\"" + anchor(heading.group(2).replaceAll("<.*?>|&#?\\w+;", "")) + "\"";
            return html.contains(id) ? "$0" : "<$1" + id + ">$2</$1>";
        });
    }
}
