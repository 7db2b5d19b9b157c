package io.kvorum.simulation;

import io.kvorum.simulation.diagram.SpaceTimeDiagram;
import io.kvorum.simulation.diagram.TraceEvent;
import io.kvorum.simulation.diagram.TraceEvent.Kind;
import io.kvorum.simulation.diagram.TraceEvent.State;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.tck.sim.Simulation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last events of a run. Of its many messages, it keeps those just before the first violation and the elections that preceded it, and the history of the entry that it concerns. */
final class Trace {
    private static final int LINES_MAX = 400;
    private static final int LINES_IN_DIAGRAM = 30;
    private static final int MESSAGES_MAX = 66;
    private static final int MESSAGES_BEFORE_ELECTION = 12;
    private static final int MESSAGES_BEFORE_VIOLATION = 30;

    private final Simulation simulation;
    private final Deque<TraceEvent> lines = new ArrayDeque<>();
    private final Deque<TraceEvent> recentMessages = new ArrayDeque<>();
    private final Deque<TraceEvent> keptMessages = new ArrayDeque<>();
    private final List<TraceEvent> faults = new ArrayList<>();
    private final EntryHistory history = new EntryHistory(this::event);
    /** Copied on each change, because events refer to it. */
    private Map<MemberId, State> states = Map.of();

    private List<TraceEvent> untilViolation = List.of();
    private List<TraceEvent> cause = List.of();
    private long count;

    Trace(Simulation simulation) {
        this.simulation = simulation;
    }

    void setState(MemberId member, State state) {
        if (states.get(member) != state) {
            states = new HashMap<>(states);
            states.put(member, state);
        }
    }

    void say(String line) {
        add(lines, LINES_MAX, event(Kind.NOTE, List.of(), () -> line));
    }

    void fault(List<MemberId> members, String line) {
        add(lines, LINES_MAX, event(Kind.FAULT, members, () -> line));
        faults.add(lines.getLast());
    }

    void elected(MemberId leader, long term) {
        keepMessages(MESSAGES_BEFORE_ELECTION);
        add(lines, LINES_MAX, event(Kind.ELECTION, List.of(leader), () -> leader + " leads term " + term));
    }

    /** Called after each task of a member. */
    void progress(MemberId member, int life, ConsensusStatus status) {
        history.progress(member, life, status.lastIndex(), status.commitIndex());
    }

    void synced(MemberId member) {
        history.synced(member);
    }

    /** @param entry the index of the entry that it concerns, if that is known */
    void violation(String line, OptionalLong entry) {
        keepMessages(MESSAGES_BEFORE_VIOLATION);
        add(lines, LINES_MAX, event(Kind.VIOLATION, List.of(), () -> line));
        if (untilViolation.isEmpty()) {
            cause = history.explain(entry, lines);
            untilViolation = withMessages(LINES_IN_DIAGRAM);
        }
    }

    /** Returns the action that records the message's arrival. */
    Runnable message(MemberId from, MemberId to, Supplier<String> text) {
        TraceEvent message = event(Kind.MESSAGE, List.of(from, to), text);
        add(recentMessages, MESSAGES_BEFORE_VIOLATION, message);
        history.sent(message);
        return () -> message.arrival().compareAndSet(Long.MAX_VALUE, simulation.nanoseconds());
    }

    String toText() {
        return toText(untilViolation.isEmpty() ? lines : withMessages(LINES_MAX));
    }

    private static String toText(Collection<TraceEvent> events) {
        return events.stream().map(TraceEvent::toString).collect(Collectors.joining("\n"));
    }

    String faultsToText() {
        return toText(faults);
    }

    String toDiagram(long seed) {
        return SpaceTimeDiagram.draw("Seed " + seed + ": the events before the first violation", untilViolation);
    }

    private void keepMessages(int last) {
        if (untilViolation.isEmpty()) {
            last(recentMessages, last).forEach(message -> add(keptMessages, MESSAGES_MAX, message));
            recentMessages.clear();
        }
    }

    private List<TraceEvent> withMessages(int lineCount) {
        List<TraceEvent> shown = last(lines, lineCount);
        return Stream.of(
                        shown.stream(),
                        cause.stream(),
                        keptMessages.stream()
                                .filter(message ->
                                        message.number() > shown.get(0).number()))
                .flatMap(events -> events)
                .distinct()
                .sorted(Comparator.comparingLong(TraceEvent::number))
                .toList();
    }

    private TraceEvent event(Kind kind, List<MemberId> members, Supplier<String> text) {
        return new TraceEvent(
                count++, simulation.nanoseconds(), kind, members, text, states, new AtomicLong(Long.MAX_VALUE));
    }

    private static List<TraceEvent> last(Deque<TraceEvent> events, int size) {
        return events.stream().skip(Math.max(0, events.size() - size)).toList();
    }

    private static void add(Deque<TraceEvent> events, int sizeMax, TraceEvent event) {
        if (events.size() == sizeMax) {
            events.removeFirst();
        }
        events.addLast(event);
    }
}
