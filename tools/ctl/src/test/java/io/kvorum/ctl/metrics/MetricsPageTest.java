package io.kvorum.ctl.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reads pages of metrics as servers write them. */
final class MetricsPageTest {
    private static final MetricsPage EARLY = page("4", "6", "10");
    private static final MetricsPage LATE = page("4", "16", "20");

    private static MetricsPage page(String first, String second, String all) {
        return new MetricsPage("""
                # HELP calls_total Calls.
                # TYPE calls_total counter
                calls_total{method="Put",code="OK"} 3
                calls_total{method="Put",code="it is {odd} \\"so\\""} 1.5e+01
                calls_total{method="Get",code="OK"} 5 1766470000000
                no metric at all
                up 1
                server_id{server_id="b9486acf837372ab"} 1
                took_seconds_bucket{le="0.1"} %s
                took_seconds_bucket{le="0.2"} %s
                took_seconds_bucket{le="+Inf"} %s
                took_seconds_sum 3
                """.formatted(first, second, all));
    }

    @Test
    void seriesAreAddedUpByTheirLabels() {
        assertThat(EARLY.sum("calls_total", "method=\"Put\"")).isEqualTo(18);
        assertThat(EARLY.sum("calls_total")).isEqualTo(23);
        assertThat(EARLY.sum("up")).isEqualTo(1);
        assertThat(EARLY.sum("missing")).isNaN();
        assertThat(EARLY.label("server_id", "server_id")).isEqualTo("b9486acf837372ab");
    }

    @Test
    void quantilesAreThoseOfPrometheus() {
        Histogram whole = EARLY.histogram("took_seconds");
        assertThat(whole.quantile(0.5)).isCloseTo(0.15, within(1e-9));
        assertThat(whole.quantile(0.99)).as("beyond the last bound").isEqualTo(0.2);
        assertThat(new Histogram(new TreeMap<>()).quantile(0.5)).isNaN();
    }

    @Test
    void onlyWhatIsNewCounts() {
        Histogram late = LATE.histogram("took_seconds");
        Histogram recent = late.since(EARLY.histogram("took_seconds"));
        assertThat(recent.quantile(0.5)).as("10 values between 0.1 and 0.2").isCloseTo(0.15, within(1e-9));
        assertThat(recent.quantile(1)).isEqualTo(0.2);
        assertThat(EARLY.histogram("took_seconds").since(late).quantile(0.4))
                .as("a server that has started anew")
                .isCloseTo(0.1, within(1e-9));
        assertThat(late.since(late).quantile(0.5)).isNaN();
    }
}
