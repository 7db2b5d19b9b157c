package io.kvorum.simulation;

import io.kvorum.simulation.diagram.TraceEvent;
import io.kvorum.simulation.diagram.TraceEvent.Kind;
import io.kvorum.spi.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** Remembers the appends, syncs, commits and messages of a run, to tell the history of one entry after a violation. */
final class EntryHistory {
    /** Of changes, and of messages; more than a run of the default length has. */
    private static final int REMEMBERED_MAX = 100_000;

    private static final int CHANGES_SHOWN = 30;
    private static final int LINES_SHOWN = 20;
    private static final int MESSAGES_PER_CHANGE = 2;
    private static final long NEARBY_NANOSECONDS = 300_000;

    interface Events {
        TraceEvent create(Kind kind, List<MemberId> members, Supplier<String> text);
    }

    private enum Type {
        LOG,
        SYNC,
        COMMIT
    }

    /** The end of a member's log, or its commit index, moved between two indexes. */
    private record Change(TraceEvent event, Type type, long from, long to) {
        MemberId member() {
            return event.members().get(0);
        }
    }

    private record Position(int life, long lastIndex, long commit) {}

    private final Events events;
    private final Deque<Change> changes = new ArrayDeque<>();
    private final Deque<TraceEvent> messages = new ArrayDeque<>();
    private final Map<MemberId, Position> positions = new HashMap<>();
    private long committed;

    /** The latest committed entry that a member has lost; mostly the cause of a violation that names no entry. */
    private OptionalLong lost = OptionalLong.empty();

    EntryHistory(Events events) {
        this.events = events;
    }

    void sent(TraceEvent message) {
        remember(messages, message);
    }

    void synced(MemberId member) {
        add(member, Type.SYNC, 0, 0, () -> member + " syncs its log");
    }

    void progress(MemberId member, int life, long lastIndex, long commit) {
        Position before = positions.getOrDefault(member, new Position(life, 0, 0));
        // A process reports nothing until it has replayed its log.
        if (lastIndex == 0 || life == before.life() && lastIndex == before.lastIndex() && commit == before.commit()) {
            return;
        }
        positions.put(
                member, new Position(life, lastIndex, Math.max(commit, life == before.life() ? 0 : before.commit())));
        long from = before.lastIndex();
        if (lastIndex > from) {
            add(member, Type.LOG, from, lastIndex, () -> member + " appends " + entries(from, lastIndex));
        } else if (lastIndex < from) {
            String verb = life == before.life() ? " discards " : " has restarted without ";
            add(member, Type.LOG, lastIndex, from, () -> member + verb + entries(lastIndex, from));
            if (life != before.life() && lastIndex < committed) {
                lost = OptionalLong.of(lastIndex + 1);
            }
        }
        if (commit > before.commit()) {
            committed = Math.max(committed, commit);
            add(
                    member,
                    Type.COMMIT,
                    before.commit(),
                    commit,
                    () -> member + " commits " + entries(before.commit(), commit));
        }
    }

    private static String entries(long after, long last) {
        return last == after + 1 ? "entry " + last : "entries " + (after + 1) + "-" + last;
    }

    private void add(MemberId member, Type type, long from, long to, Supplier<String> text) {
        remember(changes, new Change(events.create(Kind.NOTE, List.of(member), text), type, from, to));
    }

    private static <T> void remember(Deque<T> recent, T event) {
        if (recent.size() == REMEMBERED_MAX) {
            recent.removeFirst();
        }
        recent.addLast(event);
    }

    /**
     * Each append, first sync, commit and loss of an entry, the messages around them, and the first lines of the trace after the first.
     *
     * @param entry if empty, the committed entry that was lost last
     */
    List<TraceEvent> explain(OptionalLong entry, Collection<TraceEvent> lines) {
        long index = entry.orElse(lost.orElse(0));
        Set<MemberId> unsynced = new HashSet<>();
        List<Change> shown = new ArrayList<>();
        for (Change change : changes) {
            if (change.type() == Type.SYNC
                    ? unsynced.remove(change.member())
                    : change.from() < index && index <= change.to()) {
                shown.add(change);
                if (change.type() == Type.LOG) {
                    unsynced.add(change.member());
                }
            }
        }
        List<TraceEvent> explanation = new ArrayList<>();
        shown.stream().limit(CHANGES_SHOWN).forEach(change -> {
            explanation.add(change.event());
            explanation.addAll(messagesAround(change));
        });
        lines.stream()
                .filter(line ->
                        !shown.isEmpty() && line.number() > shown.get(0).event().number())
                .limit(LINES_SHOWN)
                .forEach(explanation::add);
        return explanation;
    }

    /** The messages that probably caused the change, and those that it caused. */
    private List<TraceEvent> messagesAround(Change change) {
        long time = change.event().nanoseconds();
        List<TraceEvent> received = new ArrayList<>();
        List<TraceEvent> sent = new ArrayList<>();
        for (TraceEvent message : messages) {
            long age = time - message.arrival().get();
            if (message.members().get(1).equals(change.member())
                    && age >= 0
                    && age < NEARBY_NANOSECONDS
                    && change.type() != Type.SYNC) {
                received.add(message);
            } else if (message.members().get(0).equals(change.member())
                    && message.nanoseconds() >= time
                    && message.nanoseconds() - time < NEARBY_NANOSECONDS) {
                sent.add(message);
            }
        }
        List<TraceEvent> around =
                new ArrayList<>(received.subList(Math.max(0, received.size() - MESSAGES_PER_CHANGE), received.size()));
        around.addAll(sent.subList(0, Math.min(MESSAGES_PER_CHANGE, sent.size())));
        return around;
    }
}
