package io.kvorum.benchmarks.checker;

import java.util.Comparator;

/**
 * One action of a check. Its messages stay in the file.
 *
 * @param revision the recorded revision that it creates, or at which it runs
 * @param order among the steps of a revision that do not write
 * @param position of its {@link Entry.Change}, or of a stream's {@link Entry.Response}; otherwise unused
 */
record Step(long revision, Kind kind, long order, RecordedCall call, long position) {
    static final Comparator<Step> ORDER = Comparator.comparingLong(Step::revision)
            .thenComparingInt(step -> step.kind.phase)
            .thenComparingLong(Step::order);

    enum Kind {
        /** Announces the events of the next revision. */
        CHANGE(0),
        WRITE(1),
        /** A deletion whose response does not tell whether it deleted anything. It is also scheduled as a {@link #CALL}. */
        POSSIBLE_WRITE(2),
        CALL(3),
        /** A Lock or Campaign call, which creates its key at a later revision and then waits. */
        LOCK(3),
        WATCH_CREATED(3),
        WATCH_RESPONSE(3),
        OBSERVATION(3),
        STREAM_END(3);

        private final int phase;

        Kind(int phase) {
            this.phase = phase;
        }

        /** Whether the target must have reached the step's revision first. */
        boolean followsWrite() {
            return phase == CALL.phase;
        }
    }
}
