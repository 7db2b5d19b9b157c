package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.state.mvcc.PairState;
import io.kvorum.state.mvcc.ReadView;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.List;

/** Evaluates the guards of a transaction (R70, R73-R77). */
final class Guards {
    /** Of an interval so many pairs are looked at together: every member does it, and keeps no more of them in memory. */
    private static final int PAIRS_TOGETHER = 64;

    private Guards() {}

    /** How many hold in this view before the first that does not. May block for the disk. */
    static int holding(ReadView view, List<Compare> guards) {
        int holding = 0;
        while (holding < guards.size() && holds(view, guards.get(holding))) {
            holding++;
        }
        return holding;
    }

    private static boolean holds(ReadView view, Compare guard) {
        if (guard.getRangeEnd().isEmpty() && isIndexed(guard)) {
            PairState state = view.find(guard.getKey());
            return matches(guard, Long.compare(state == null ? 0 : number(guard, state), operand(guard)));
        }
        KeyInterval rest = KeyInterval.of(guard.getKey(), guard.getRangeEnd());
        Selection page = view.first(rest, 0, PAIRS_TOGETHER);
        if (page.size() == 0) {
            return guard.getTarget() != Compare.CompareTarget.VALUE && matches(guard, compareMissing(guard));
        }
        if (guard.getRangeEnd().isEmpty()) {
            // Unlike the rows of an interval, this one is cached whatever its size.
            ByteString row = view.rows(page).get(0);
            view.release(row);
            return matches(guard, compareRow(guard, row));
        }
        while (view.allMatch(page, !isIndexed(guard), row -> matches(guard, compareRow(guard, row)))) {
            if (page.size() < PAIRS_TOGETHER) {
                return true;
            }
            rest = rest.after(page.leaf(PAIRS_TOGETHER - 1).keyBytes(page.slot(PAIRS_TOGETHER - 1)));
            page = view.first(rest, 0, PAIRS_TOGETHER);
        }
        return false;
    }

    /** Whether the guard has to look at rows, or at more than one key. */
    static boolean isReading(Compare guard) {
        return !guard.getRangeEnd().isEmpty() || !isIndexed(guard);
    }

    /** Whether the key index knows the field. */
    private static boolean isIndexed(Compare guard) {
        return switch (guard.getTarget()) {
            case VERSION, CREATE, MOD -> true;
            case VALUE, LEASE, UNRECOGNIZED -> false;
        };
    }

    private static long number(Compare guard, PairState state) {
        return switch (guard.getTarget()) {
            case VERSION -> state.version();
            case CREATE -> state.createRevision();
            case MOD -> state.modRevision();
            case VALUE, LEASE, UNRECOGNIZED -> throw new IllegalStateException("not in the index");
        };
    }

    private static int compareMissing(Compare guard) {
        return guard.getTarget() == Compare.CompareTarget.UNRECOGNIZED ? 0 : Long.compare(0, operand(guard));
    }

    private static int compareRow(Compare guard, ByteString row) {
        return switch (guard.getTarget()) {
            case VERSION -> Long.compare(Rows.version(row), operand(guard));
            case CREATE -> Long.compare(Rows.createRevision(row), operand(guard));
            case MOD -> Long.compare(Rows.modRevision(row), operand(guard));
            case LEASE -> Long.compare(Rows.lease(row), operand(guard));
            case VALUE -> ByteString.unsignedLexicographicalComparator().compare(Rows.value(row), guard.getValue());
            case UNRECOGNIZED -> 0;
        };
    }

    /** The given number; 0 if it is missing or of another kind than the target (R75), which is what the getters say. */
    private static long operand(Compare guard) {
        return switch (guard.getTarget()) {
            case VERSION -> guard.getVersion();
            case CREATE -> guard.getCreateRevision();
            case MOD -> guard.getModRevision();
            case LEASE -> guard.getLease();
            case VALUE, UNRECOGNIZED -> 0;
        };
    }

    private static boolean matches(Compare guard, int order) {
        return switch (guard.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> true;
        };
    }
}
