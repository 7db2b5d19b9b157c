package io.kvorum.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

final class PlotsTest {
    private static Document drawn(Comparison comparison) throws Exception {
        byte[] svg = new Plots(comparison).svg().getBytes(StandardCharsets.UTF_8);
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new ByteArrayInputStream(svg));
    }

    @Test
    void theLongestBarIsThatOfTheLargestFigure() throws Exception {
        Comparison comparison = new Comparison(List.of("a & b", "<c>"));
        comparison.add("put1", "a & b", Map.of(Figure.RATE, 500.0, Figure.FAILURES, 0.0));
        comparison.add("put1", "<c>", Map.of(Figure.RATE, 1000.0, Figure.FAILURES, 0.0));
        Document drawn = drawn(comparison);
        NodeList bars = drawn.getElementsByTagName("rect");
        assertThat(bars.getLength()).as("failures are not drawn").isEqualTo(2);
        assertThat(2 * width(bars, 0)).isEqualTo(width(bars, 1));
        assertThat(drawn.getDocumentElement().getTextContent()).contains("a & b  500", "<c>  1,000", "rate/s");
    }

    @Test
    void latencyIsDrawnWithAWhiskerFromTheLowestToTheHighestRound() throws Exception {
        Comparison comparison = new Comparison(List.of("mine"));
        List.of(4.0, 1.0, 2.0).forEach(p99 -> comparison.add("put1", "mine", Map.of(Figure.P99, p99)));
        Document drawn = drawn(comparison);
        Element whisker = (Element) drawn.getElementsByTagName("line").item(0);
        int length = Integer.parseInt(whisker.getAttribute("x2")) - Integer.parseInt(whisker.getAttribute("x1"));
        assertThat(2 * length).isEqualTo(3 * width(drawn.getElementsByTagName("rect"), 0));
        assertThat(drawn.getDocumentElement().getTextContent())
                .contains("p99 ms, lower is better", "mine  2.00 (1.00 to 4.00)");
    }

    private static int width(NodeList bars, int bar) {
        return Integer.parseInt(((Element) bars.item(bar)).getAttribute("width"));
    }

    @Test
    void aServerWithoutAFigureHasNoBar() throws Exception {
        Comparison comparison = new Comparison(List.of("both", "one"));
        comparison.add("hashkv", "both", Map.of(Figure.TAKEN, 0.0));
        assertThat(width(drawn(comparison).getElementsByTagName("rect"), 1)).isZero();
    }
}
