package io.kvorum.tck.storage;

import io.kvorum.tck.search.Probe;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The states that a crash may leave, as {@linkplain StorageModel#fingerprint fingerprints}.
 *
 * @param operationRule the rule of the load or defragmentation that is to blame for any other state, if there is one
 */
record Recoverable(
        List<Long> allowed, List<Long> outdated, @Nullable String operationRule) implements Serializable {
    /** The rule that is violated if the storage does not open. */
    String rule() {
        return operationRule == null ? "STO-2" : operationRule;
    }

    void require(List<StorageRow> found, Probe probe) {
        long fingerprint = StorageModel.fingerprint(found);
        if (allowed.contains(fingerprint)) {
            return;
        }
        String recovered = "the storage recovered " + found.size() + " rows, which are ";
        if (outdated.contains(fingerprint)) {
            probe.checking(rule());
            throw new AssertionError(recovered + "those of a state before the last completed flush or install");
        }
        probe.checking(operationRule == null && allowed.size() > 1 ? "STO-1" : rule());
        throw new AssertionError(recovered + "not the rows after any whole batch or install");
    }
}
