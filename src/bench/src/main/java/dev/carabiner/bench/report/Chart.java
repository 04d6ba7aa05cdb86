package dev.carabiner.bench.report;

import com.google.errorprone.annotations.FormatMethod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Draws Carabiner's rates beside those of its peers as an SVG bar chart, one panel for each table. */
public final class Chart {
    private static final int WIDTH = 760;
    private static final int MARGIN = 16;
    private static final int ROW_HEIGHT = 24;
    private static final int BAR_LEFT = 240;
    private static final int BAR_LIMIT = 440;

    private final Set<String> peers;
    private final List<Panel> panels = new ArrayList<>();

    private record Panel(String work, List<Series> sides) {}

    /** @param peers how the names of the sides begin that are not of this build */
    public Chart(Set<String> peers) {
        this.peers = Set.copyOf(peers);
    }

    /** Adds the sides that have a rate. Ignores the table if no peer is among them. */
    public void add(String work, List<Series> sides) {
        List<Series> measured = sides.stream()
                .filter(side -> side.values(Figure.RATE).isKnown())
                .toList();
        if (measured.stream().anyMatch(this::isPeer)) {
            panels.add(new Panel(work, measured));
        }
    }

    /** Returns the document. It has a background of its own, so that it is readable on a dark page. */
    public String svg(String caption) {
        List<String> rows = new ArrayList<>();
        rows.add(heading(panels.isEmpty() ? "No peer was measured" : "Lock cycles per second (higher is better)", 16));
        for (Panel panel : panels) {
            rows.add("");
            rows.add(heading(panel.work(), 13));
            double highest = panel.sides().stream()
                    .mapToDouble(
                            side -> Collections.max(side.values(Figure.RATE).rounds()))
                    .reduce(1, Math::max);
            panel.sides().forEach(side -> rows.add(bar(side, BAR_LIMIT / highest)));
        }
        rows.add("");
        rows.add(note("Bars show the median, lines the lowest and highest round. Each panel has its own scale."));
        rows.add(note(caption));

        StringBuilder svg = new StringBuilder(format("""
                <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" \
                font-family="Helvetica, Arial, sans-serif" font-size="13" fill="#1f2328">
                <rect width="100%%" height="100%%" rx="6" fill="#fff"/>
                """, WIDTH, rows.size() * ROW_HEIGHT + 2 * MARGIN));
        for (int row = 0; row < rows.size(); row++) {
            int baseline = MARGIN + row * ROW_HEIGHT + 16;
            if (!rows.get(row).isEmpty()) {
                svg.append(format("<g transform=\"translate(%d %d)\">%s</g>", MARGIN, baseline, rows.get(row)))
                        .append('\n');
            }
        }
        return svg.append("</svg>\n").toString();
    }

    private boolean isPeer(Series side) {
        return peers.stream().anyMatch(side.side()::startsWith);
    }

    private String bar(Series side, double scale) {
        Values rate = side.values(Figure.RATE);
        boolean isPeer = isPeer(side);
        // What a name has in parentheses is for the tables, and too long here.
        String name = (isPeer ? "" : "Carabiner, ") + side.side().replaceAll(" \\(.*", "");
        double low = BAR_LEFT + Collections.min(rate.rounds()) * scale;
        double high = BAR_LEFT + Collections.max(rate.rounds()) * scale;
        return format(
                "<text>%s</text><rect x=\"%d\" y=\"-13\" width=\"%.1f\" height=\"17\" fill=\"%s\"/>"
                        + "<path d=\"M%.1f -8v7m0 -3.5H%.1fm0 -3.5v7\" fill=\"none\" stroke=\"#1f2328\"/>"
                        + "<text x=\"%.1f\">%s</text>",
                plain(name),
                BAR_LEFT,
                rate.median() * scale,
                isPeer ? "#c4cad1" : "#54a3f0",
                low,
                high,
                high + 6,
                Values.text(rate.median()));
    }

    private static String heading(String text, int size) {
        return format("<text font-size=\"%d\" font-weight=\"bold\">%s</text>", size, plain(text));
    }

    private static String note(String text) {
        return "<text font-size=\"12\" fill=\"#59636e\">" + plain(text) + "</text>";
    }

    /** Drops the backticks of Markdown, and escapes the rest for XML. */
    private static String plain(String text) {
        return text.replace("`", "").replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    @FormatMethod
    private static String format(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
