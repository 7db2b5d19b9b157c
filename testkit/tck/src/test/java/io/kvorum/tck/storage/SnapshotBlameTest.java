package io.kvorum.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.tck.search.Probe;
import io.kvorum.tck.storage.StorageStep.Apply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** A snapshot with wrong rows is blamed only if the storage itself has the right ones. */
final class SnapshotBlameTest {
    private static final List<StorageStep> STEPS = List.of(
            Apply.FEW_ROWS,
            new StorageStep.OpenSnapshot(),
            new Apply(1, 20, 8, 0, StorageStep.Target.BULK, 1),
            new StorageStep.ReadSnapshot(true, 0));

    @Test
    void aSnapshotOfWrongRowsIsNotAtFault() {
        assertThat(blamedRule(new WrongStorageTest.Sto3ShowsLate())).isEqualTo("STO-3");
    }

    @Test
    void aSnapshotThatChangesIsAtFault() {
        assertThat(blamedRule(new WrongStorageTest.Sto5LiveSnapshot())).isEqualTo("STO-5");
    }

    private static Object blamedRule(StorageBackendContract contract) {
        Probe probe = ReflectionSupport.newInstance(Probe.class);
        assertThatThrownBy(() -> new StorageSubject(contract).run(STEPS, true, probe))
                .isInstanceOf(AssertionError.class);
        return ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(Probe.class, "rule").orElseThrow(), probe);
    }
}
