package io.kvorum.simulation.fuzz;

import io.kvorum.simulation.diagram.SpaceTimeDiagram;
import io.kvorum.simulation.diagram.TraceEvent;
import io.kvorum.simulation.diagram.TraceEvent.Kind;
import io.kvorum.simulation.diagram.TraceEvent.State;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Records a replay for its trace and diagram. Messages that are never delivered are left out. The time is the number of the step. */
final class Recording implements Observer {
    /** A recovery that fails repeats itself. */
    private static final int RECOVERY_EVENTS_MAX = 60;

    private final List<TraceEvent> events = new ArrayList<>();
    private final IdentityHashMap<Packet, TraceEvent> messages = new IdentityHashMap<>();
    private Map<MemberId, State> states = Map.of();
    private long steps;
    private int eventsMax = Integer.MAX_VALUE;

    @Override
    public void recovering() {
        add(Kind.NOTE, List.of(), "all faults end");
        eventsMax = events.size() + RECOVERY_EVENTS_MAX;
    }

    @Override
    public void executing(Step step) {
        steps++;
        TraceEvent message = messages.get(step.packet());
        if (message != null && !message.arrival().compareAndSet(Long.MAX_VALUE, steps)) {
            note(step.member(), () -> "receives the message of step " + message.nanoseconds() + " again");
        }
        String fault = switch (step.kind()) {
            case CRASH -> "crashes";
            case SHUT_DOWN -> "shuts down";
            case HINT -> "is told that " + step.other() + " is gone";
            case TRANSFER -> "is asked to transfer leadership to " + step.other();
            case CONDITION ->
                step.argument() == 0 ? "" : step.argument() == Step.LOG_FULL ? "has a full log" : "has a stalled log";
            default -> "";
        };
        if (!fault.isEmpty()) {
            if (step.kind() == Step.Kind.CRASH || step.kind() == Step.Kind.SHUT_DOWN) {
                setState(step.member(), State.RUNNING);
            }
            add(Kind.FAULT, List.of(step.member()), step.member() + " " + fault);
        }
    }

    @Override
    public void sent(Packet packet) {
        messages.put(packet, add(Kind.MESSAGE, List.of(packet.from(), packet.to()), describe(packet)));
    }

    private static String describe(Packet packet) {
        // Entries as index@term, so that a message fits into a row.
        return packet.message().toString().replaceAll("LogEntry\\[index=(\\d+), term=(\\d+)[^\\]]*]", "$1@$2");
    }

    @Override
    public void role(MemberId member, Role role, long term) {
        setState(member, role == Role.LEADER ? State.LEADING : State.RUNNING);
        add(
                role == Role.LEADER ? Kind.ELECTION : Kind.NOTE,
                List.of(member),
                member + " becomes " + role.name().toLowerCase(Locale.ROOT) + " in term " + term);
    }

    @Override
    public void note(MemberId member, Supplier<String> text) {
        if (!states.containsKey(member)) {
            setState(member, State.RUNNING);
        }
        add(Kind.NOTE, List.of(member), member + " " + text.get());
    }

    private void setState(MemberId member, State state) {
        states = new HashMap<>(states);
        states.put(member, state);
    }

    private TraceEvent add(Kind kind, List<MemberId> members, String text) {
        TraceEvent event = new TraceEvent(0, steps, kind, members, () -> text, states, new AtomicLong(Long.MAX_VALUE));
        events.add(event);
        return event;
    }

    ProtocolFuzzer.Failure toFailure(Setup setup, Violation violation) {
        events.subList(Math.min(eventsMax, events.size()), events.size()).clear();
        events.removeIf(event -> event.kind() == Kind.MESSAGE && event.arrival().get() == Long.MAX_VALUE);
        add(Kind.VIOLATION, List.of(), "VIOLATION " + violation.getMessage());
        return new ProtocolFuzzer.Failure(
                setup.seed(),
                String.valueOf(violation.getMessage()),
                setup + "\n"
                        + events.stream()
                                .map(event -> String.format(Locale.ROOT, "%9s  %s", label(event), text(event)))
                                .collect(Collectors.joining("\n")),
                SpaceTimeDiagram.draw("Fuzzer seed " + setup.seed() + ", minimised", events, Recording::label));
    }

    private static String label(TraceEvent event) {
        return "step " + event.nanoseconds();
    }

    private static String text(TraceEvent event) {
        return event.description() + (event.kind() == Kind.MESSAGE ? ", arrives in step " + event.arrival() : "");
    }
}
