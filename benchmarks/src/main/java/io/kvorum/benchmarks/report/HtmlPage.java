package io.kvorum.benchmarks.report;

import com.google.common.html.HtmlEscapers;
import com.google.errorprone.annotations.FormatMethod;
import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.result.Table;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Renders a report as one page without scripts or references to other files. */
final class HtmlPage {
    private final StringBuilder html = new StringBuilder();

    private HtmlPage() {}

    static String of(Report report) throws IOException {
        HtmlPage page = new HtmlPage();
        page.html.append(Resources.text("head.html"));
        page.add(
                "<title>%1$s: Kvorum plug-in report</title></head><body><h1>%1$s: Kvorum plug-in report</h1>",
                report.subject());
        page.verdict(report);
        report.sections().forEach(page::section);
        page.add("<h2>Environment</h2><table>");
        report.environment().forEach((name, value) -> page.add("<tr><th>%s</th><td>%s</td></tr>", name, value));
        page.add("</table></body></html>");
        return page.html.toString();
    }

    private void verdict(Report report) {
        add("<div class='verdict %s'><p><strong>%s</strong></p>", Report.word(report.outcome()), report.verdict());
        report.firstFailures().forEach(failure -> add("<p>%s</p>", failure.message()));
        add("<ul>");
        report.gaps().forEach(gap -> add("<li>%s</li>", gap));
        add("</ul></div><table>");
        report.sections()
                .forEach((check, section) -> add(
                        "<tr><th><a href='#%1$s'>%2$s</a></th><td class='%3$s'>%3$s</td><td>%4$s</td></tr>",
                        check.name(), check.title(), Report.word(section.outcome()), section.summary()));
        add("</table>");
    }

    private void section(Check check, Section section) {
        add("<h2 id='%s'>%s</h2><p>%s</p>", check.name(), check.title(), section.summary());
        for (Section.Failure failure : section.failures()) {
            add(
                    "<div class='failed'><p>%s</p><p>Replay: <code>%s</code></p>",
                    failure.message(), failure.replayCommand());
            if (!failure.diagram().isEmpty()) {
                html.append("<figure>").append(failure.diagram()).append("</figure>");
            }
            if (!failure.details().isEmpty()) {
                add("<details><summary>Details</summary><pre>%s</pre></details>", failure.details());
            }
            add("</div>");
        }
        if (!section.findings().isEmpty()) {
            add("<ul class='findings'>");
            section.findings().forEach(finding -> add("<li>%s</li>", finding));
            add("</ul>");
        }
        for (Section.Chart chart : section.charts()) {
            add("<h3>%s</h3><p>%s</p>", chart.title(), chart.caption());
            html.append("<figure>").append(chart.svg()).append("</figure>");
        }
        section.tables().stream().filter(table -> !table.rows().isEmpty()).forEach(this::table);
    }

    private void table(Table table) {
        if (table.detail()) {
            add("<details><summary>%s</summary>", table.title());
        } else {
            add("<h3>%s</h3>", table.title());
        }
        add("<table><tr>");
        table.headings().forEach(heading -> add("<th>%s</th>", heading));
        add("</tr>");
        table.rows().forEach(cells -> row(cells, !table.detail()));
        add("</table>");
        if (table.detail()) {
            add("</details>");
        }
    }

    /** Draws one thin bar per round, scaled to the row's maximum, so that both the difference and the spread are visible. */
    private void row(List<Table.Cell> cells, boolean bars) {
        double maximum = cells.stream().flatMap(cell -> cell.rounds().stream()).reduce(0.0, Math::max);
        add("<tr>");
        for (Table.Cell cell : cells) {
            add("<td>%s", cell.text());
            if (bars && maximum > 0) {
                cell.rounds()
                        .forEach(value ->
                                add("<div class='bar' style='width:%spx'></div>", Math.round(150 * value / maximum)));
            }
            add("</td>");
        }
        add("</tr>");
    }

    /** Escapes every argument. */
    @FormatMethod
    private void add(String markup, Object... texts) {
        Object[] escaped = Stream.of(texts)
                .map(text -> HtmlEscapers.htmlEscaper().escape(text.toString()))
                .toArray();
        html.append(markup.formatted(escaped)).append('\n');
    }
}
