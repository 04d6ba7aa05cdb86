package dev.carabiner.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ChartTest {
    private static final String TEXTS = "//*[local-name()='text']";
    private static final String BARS = "//*[local-name()='g']/*[local-name()='rect']";

    private final Chart chart = new Chart(Set.of("Redisson", "etcd"));

    @Test
    void svg_ofTwoTables_drawsMediansAndRangesOnAScaleForEach() throws Exception {
        chart.add("many", List.of(rates("`locks()`", 4_400, 1_100, 2_200), rates("Redisson", 1_100)));
        chart.add("hot", List.of(rates("owner at the leader (L: 2 hops)", 10), rates("etcd", 20)));

        assertThat(find(TEXTS))
                .containsSequence("many", "Carabiner, locks()", "2,200", "Redisson", "1,100")
                .containsSequence("hot", "Carabiner, owner at the leader", "10", "etcd", "20");
        assertThat(find(BARS + "/@width")).containsExactly("220.0", "110.0", "220.0", "440.0");
        assertThat(find("//@d").get(0)).startsWith("M350.0 ").contains("H680.0");
        List<String> colours = find(BARS + "/@fill");
        assertThat(colours.get(0)).isEqualTo(colours.get(2)).isNotEqualTo(colours.get(1));
    }

    @Test
    void svg_withFailedSide_leavesItOut() throws Exception {
        chart.add("many", List.of(rates("ours", 2), Series.of("Redisson").failed("absent"), rates("etcd", 1)));

        assertThat(find(TEXTS)).containsSequence("many", "Carabiner, ours", "2", "etcd", "1");
    }

    @Test
    void svg_withoutMeasuredPeer_saysSo() throws Exception {
        chart.add("many", List.of(rates("ours", 2), Series.of("Redisson").failed("absent")));

        assertThat(find(TEXTS)).startsWith("No peer was measured");
        assertThat(find(BARS)).isEmpty();
    }

    @Test
    void svg_withMarkupInTexts_showsItAsText() throws Exception {
        chart.add("a < b", List.of(rates("</text>", 2), rates("etcd", 1)));

        assertThat(find(TEXTS)).contains("a < b", "Carabiner, </text>").endsWith("R&D");
    }

    private List<String> find(String path) throws XPathExpressionException {
        InputSource svg = new InputSource(new StringReader(chart.svg("R&D")));
        NodeList found = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, svg, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(index -> found.item(index).getTextContent())
                .toList();
    }

    private static Series rates(String side, double... rounds) {
        return Series.of(
                side,
                DoubleStream.of(rounds)
                        .mapToObj(rate -> Sample.of(Map.of(Figure.RATE, rate)))
                        .toArray(Sample[]::new));
    }
}
