package io.kvorum.benchmarks.plot;

import com.google.common.html.HtmlEscapers;
import com.google.errorprone.annotations.FormatMethod;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Builds SVG or HTML from format strings, and escapes the texts that it inserts. */
public final class Markup {
    private static final List<String> COLOURS =
            List.of("#2f6f9f", "#b3541e", "#4d8a3d", "#7a5aa6", "#a07a00", "#5b6770");

    private final StringBuilder lines = new StringBuilder();

    /** The colour of a server or a series in all charts, by its position. */
    public static String colour(int position) {
        return COLOURS.get(position % COLOURS.size());
    }

    @FormatMethod
    public void add(String format, Object... arguments) {
        Object[] escaped = Stream.of(arguments)
                .map(argument -> argument instanceof Number
                        ? argument
                        : HtmlEscapers.htmlEscaper().escape(argument.toString()))
                .toArray();
        addVerbatim(String.format(Locale.ROOT, format, escaped));
    }

    /** Adds markup that is already escaped. */
    public void addVerbatim(String markup) {
        lines.append(markup).append('\n');
    }

    /** The markup as an image of its own that scales, for light and dark pages. */
    public String image(int width, int height, String styles) {
        return svg("viewBox='0 0 " + width + " " + height + "'", """
        <style>
          text { fill: #1f2933; font: 12px system-ui, sans-serif }
          .title { font-weight: 600; font-size: 13px }
          @media (prefers-color-scheme: dark) { text { fill: #e4e7eb } }
          %s
        </style>
        """.formatted(styles));
    }

    /** The markup as an SVG element for a page, with the page's styles. */
    public String figure(int width, int height) {
        return svg("width='" + width + "' height='" + height + "' font-size='13'", "");
    }

    private String svg(String attributes, String style) {
        return "<svg xmlns='http://www.w3.org/2000/svg' " + attributes + ">\n" + style + lines + "</svg>\n";
    }

    @Override
    public String toString() {
        return lines.toString();
    }
}
