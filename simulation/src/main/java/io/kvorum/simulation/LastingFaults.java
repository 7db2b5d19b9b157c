package io.kvorum.simulation;

import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The faults that are in force. If two overlap on one target, the end of one leaves the other in force. */
final class LastingFaults {
    enum Effect {
        CUT,
        HOLD,
        WEATHER,
        PAUSE,
        SLOW_DISK,
        FULL_DISK
    }

    private record InForce(Effect effect, Object target, Runnable begin, Runnable end) {}

    private final Simulation simulation;
    private final List<InForce> inForce = new ArrayList<>();

    LastingFaults(Simulation simulation) {
        this.simulation = simulation;
    }

    /** @param begin runs now, and again whenever this is the latest fault of its target that is left */
    void add(Effect effect, Object target, Duration duration, Runnable begin, Runnable end) {
        InForce fault = new InForce(effect, target, begin, end);
        inForce.add(fault);
        begin.run();
        simulation.after(duration, () -> end(fault));
    }

    private void end(InForce fault) {
        if (inForce.remove(fault)) {
            inForce.stream()
                    .filter(other ->
                            other.effect() == fault.effect() && other.target().equals(fault.target()))
                    .reduce((earlier, later) -> later)
                    .map(InForce::begin)
                    .orElse(fault.end())
                    .run();
        }
    }

    void endAll(Effect effect) {
        inForce.stream().filter(fault -> fault.effect() == effect).toList().forEach(this::end);
    }

    /** The caller has undone all faults, so that their ends must not undo a later one. */
    void forget() {
        inForce.clear();
    }
}
