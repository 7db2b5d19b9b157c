package io.kvorum.engine.read;

import io.kvorum.api.CallMemory;
import io.kvorum.state.mvcc.row.RowMeter;

/**
 * Takes memory for the rows of one answer before the next row is read. As soon as some rows tell how large the others are, it
 * takes the whole: to find out late that there is no room would have read much for nothing. One thread.
 */
final class AnswerMeter implements RowMeter {
    /** What a row costs beside its bytes. */
    private static final int ROW_BYTES = 64;

    /** Memory is taken in such steps, so that small rows cost little. */
    private static final int STEP_BYTES = 64 * 1024;

    /** So many rows tell how large the others are. */
    private static final int SAMPLE_ROWS = 16;

    private final CallMemory memory;
    private long taken;
    private long used;
    private long collected;
    private long expected;
    private long selected;

    /** @param taken what the call has for this answer already */
    AnswerMeter(CallMemory memory, long taken) {
        this.memory = memory;
        this.taken = taken;
    }

    /** There is no memory for another row. */
    static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException() {
            super("no memory for another row", null, false, false);
        }
    }

    long taken() {
        return taken;
    }

    /** What the whole answer seems to need, by the rows so far: a little more, and always more than it had. */
    long estimate() {
        return Math.max(Math.max(whole() / 8 * 9, used + used / 2), 2 * selected);
    }

    private long whole() {
        return (long) ((double) used / collected * Math.max(expected, collected));
    }

    @Override
    public void expect(int rows) {
        expected += rows;
    }

    @Override
    public void select(long bytes) {
        selected = Math.max(selected, bytes);
        if (bytes > Math.max(taken, STEP_BYTES)) {
            if (!memory.take(bytes - taken)) {
                throw new FullException();
            }
            taken = bytes;
        }
    }

    @Override
    public void release(int bytes) {
        expected--;
        collected--;
        used -= bytes + ROW_BYTES;
    }

    @Override
    public void add(int bytes) {
        collected++;
        used += bytes + ROW_BYTES;
        if (used > taken) {
            long wanted = collected < SAMPLE_ROWS ? used : Math.min(whole(), memory.largest());
            long more = Math.max(STEP_BYTES, Math.max(wanted, used) - taken);
            if (!memory.take(more)) {
                throw new FullException();
            }
            taken += more;
        }
    }
}
