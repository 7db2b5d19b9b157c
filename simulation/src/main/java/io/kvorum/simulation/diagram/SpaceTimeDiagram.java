package io.kvorum.simulation.diagram;

import io.kvorum.simulation.diagram.TraceEvent.Kind;
import io.kvorum.simulation.diagram.TraceEvent.State;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Draws events as SVG: a vertical line for each member, and a row for each event. Time runs downwards and is not to scale. */
public final class SpaceTimeDiagram {
    private static final int LEFT = 120;
    private static final int TOP = 95;
    private static final int COLUMN = 70;
    private static final int ROW = 16;
    private static final int TEXT_WIDTH = 700;
    private static final int LINE_CHARACTERS = 100;
    private static final int ID_CHARACTERS = 8;
    private static final Pattern LINE =
            Pattern.compile(String.format(Locale.ROOT, ".{1,%1$d}(\\s|$)|.{%1$d}", LINE_CHARACTERS));
    private static final String BLACK = "#1f2328";
    private static final String GREY = "#6e7781";
    private static final String BLUE = "#0550ae";
    private static final String GREEN = "#1a7f37";
    private static final String ORANGE = "#bc4c00";
    private static final String RED = "#cf222e";

    private final StringBuilder svg = new StringBuilder();
    private final List<TraceEvent> events;
    private final Function<TraceEvent, String> time;
    private final List<MemberId> members;
    /** The vertical position of each event, and then of the end. */
    private final int[] rows;

    private final int textLeft;

    private SpaceTimeDiagram(List<TraceEvent> events, Function<TraceEvent, String> time) {
        this.time = time;
        this.events = events;
        members = events.stream()
                .flatMap(event -> Stream.concat(
                        event.members().stream(),
                        event.states().keySet().stream()
                                .filter(id -> event.states().get(id) != State.DOWN)))
                .distinct()
                .sorted()
                .toList();
        textLeft = LEFT + members.size() * COLUMN - COLUMN / 2;
        rows = new int[events.size() + 1];
        rows[0] = TOP;
        for (int i = 0; i < events.size(); i++) {
            rows[i + 1] = rows[i] + ROW * (lines(events.get(i)).size() + (omittedAfter(i) > 0 ? 1 : 0));
        }
    }

    /** One {@code svg} element that refers to nothing outside itself, and may be saved as a file or embedded in HTML. */
    public static String draw(String title, List<TraceEvent> events) {
        return draw(title, events, TraceEvent::time);
    }

    /** The same with another label for the time of each event. */
    public static String draw(String title, List<TraceEvent> events, Function<TraceEvent, String> time) {
        return new SpaceTimeDiagram(events, time).toSvg(title);
    }

    private String toSvg(String title) {
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d' font-family='monospace' font-size='11'>",
                textLeft + TEXT_WIDTH, rows[events.size()] + 2 * ROW);
        add("<rect width='100%%' height='100%%' fill='white'/>");
        text(10, ROW, BLACK, "start", title + ". Time runs downwards, not to scale.");
        text(10, 2 * ROW, GREY, "start", "Members: green while leading, dotted while down. Orange dots: faults.");
        text(10, 3 * ROW, GREY, "start", "Arrows: messages. Dashed: lost, or still in flight at the violation.");
        text(10, TOP - ROW, BLACK, "start", "member");
        members.forEach(this::drawMember);
        for (int i = 0; i < events.size(); i++) {
            drawEvent(i);
        }
        return svg + "</svg>\n";
    }

    private void drawMember(MemberId member) {
        for (int y : List.of(TOP - ROW, rows[events.size()] + ROW)) {
            text(x(member), y, BLACK, "middle", shorten(member.toString(), ID_CHARACTERS));
        }
        for (int i = 0; i < events.size(); i++) {
            State state = events.get(i).states().getOrDefault(member, State.DOWN);
            add(
                    "<path d='M%d %dV%d' stroke='%s' stroke-width='%d' stroke-dasharray='%s'/>",
                    x(member),
                    rows[i],
                    rows[i + 1],
                    state == State.LEADING ? GREEN : GREY,
                    state == State.LEADING ? 5 : 1,
                    state == State.DOWN ? "1 7" : "none");
        }
    }

    private void drawEvent(int index) {
        TraceEvent event = events.get(index);
        int y = rows[index];
        List<String> lines = lines(event);
        String colour = switch (event.kind()) {
            case NOTE -> BLACK;
            case MESSAGE -> BLUE;
            case FAULT -> ORANGE;
            case ELECTION -> GREEN;
            case VIOLATION -> RED;
        };
        add("<g><title>%s</title>", escape(event.description()));
        if (event.kind() == Kind.MESSAGE) {
            drawArrow(index);
        } else {
            add(
                    "<rect y='%d' width='100%%' height='%d' fill='%s' opacity='0.08'/>",
                    y - ROW / 2, ROW * lines.size(), colour);
            event.members().forEach(member -> add("<circle cx='%d' cy='%d' r='5' fill='%s'/>", x(member), y, colour));
        }
        text(LEFT - COLUMN / 2, y, GREY, "end", time.apply(event));
        for (int i = 0; i < lines.size(); i++) {
            text(textLeft, y + i * ROW, colour, "start", lines.get(i));
        }
        add("</g>");
        if (omittedAfter(index) > 0) {
            text(textLeft, rows[index + 1] - ROW, GREY, "start", "... events omitted: " + omittedAfter(index));
        }
    }

    /** The arrow ends just above the first event that did not precede the arrival. */
    private void drawArrow(int index) {
        TraceEvent message = events.get(index);
        int next = index + 1;
        while (next < events.size()
                && events.get(next).nanoseconds() < message.arrival().get()) {
            next++;
        }
        boolean delivered = next < events.size();
        int from = x(message.members().get(0));
        int across = x(message.members().get(1)) - from;
        int down = rows[delivered ? next : index + 1] - ROW / 4 - rows[index];
        double length = Math.hypot(across, down) - (delivered ? 2 : COLUMN / 3.0);
        String colour = delivered ? BLUE : RED;
        add(
                "<g transform='translate(%d %d) rotate(%.2f)'>",
                from, rows[index], Math.toDegrees(Math.atan2(down, across)));
        add("<path d='M0 0H%.1f' stroke='%s' stroke-dasharray='%s'/>", length, colour, delivered ? "none" : "4 3");
        add("<path d='M%.1f 0l-7 -3v6z' fill='%s'/></g>", length, colour);
    }

    private long omittedAfter(int index) {
        return index + 1 < events.size()
                ? events.get(index + 1).number() - events.get(index).number() - 1
                : 0;
    }

    private int x(MemberId member) {
        return LEFT + members.indexOf(member) * COLUMN;
    }

    private static List<String> lines(TraceEvent event) {
        return event.kind() == Kind.VIOLATION
                ? LINE.matcher(event.description())
                        .results()
                        .map(MatchResult::group)
                        .toList()
                : List.of(shorten(event.description(), LINE_CHARACTERS));
    }

    private static String shorten(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    private void text(int x, int y, String colour, String anchor, String text) {
        add("<text x='%d' y='%d' dy='4' fill='%s' text-anchor='%s'>%s</text>", x, y, colour, anchor, escape(text));
    }

    /** Also replaces the characters that XML cannot contain. */
    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("\\p{C}", " ");
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation's library is not a dependency
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
