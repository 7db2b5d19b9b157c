package io.kvorum.tck.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.tck.DirectoryCopy;
import io.kvorum.tck.KilledProcess;
import io.kvorum.tck.search.Effort;
import io.kvorum.tck.search.Leaks;
import io.kvorum.tck.search.Probe;
import io.kvorum.tck.search.Search;
import io.kvorum.tck.search.Sizes;
import io.kvorum.tck.search.Subject;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;

/** Connects a storage's contract class to the search. */
final class StorageSubject implements Subject<StorageStep> {
    private static final StorageRow MARKER =
            new StorageRow(StorageSession.SMALL, Bytes.utf8("marker"), Bytes.utf8("1"));

    private final StorageBackendContract contract;
    private int valueBytesMax;

    StorageSubject(StorageBackendContract contract) {
        this.contract = contract;
    }

    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        Search.serve(new StorageSubject(KilledProcess.contract(StorageBackendContract.class, arguments[0])));
    }

    @Override
    public Object contract() {
        return contract;
    }

    @Override
    public String sliceRule() {
        return "STO-11";
    }

    @Override
    public List<StorageStep> steps(Sizes sizes) {
        return StorageStep.draw(sizes, contract.durable());
    }

    @Override
    public List<List<StorageStep>> races(Effort effort) {
        return StorageRaces.scenarios(effort, contract.durable());
    }

    @Override
    public List<StorageStep> killedSteps(Effort effort) {
        return StorageRaces.killedFlushes(effort);
    }

    @Override
    public List<List<StorageStep>> largeWrites(Effort effort) {
        return StorageRaces.largeBatches(effort);
    }

    @Override
    public void checkLeaks(Leaks leaks) {
        StorageLeaks.check(contract, leaks);
    }

    @Override
    public void run(List<StorageStep> steps, boolean sliced, Probe probe) {
        probe.checking("STO-2");
        try (StorageSession session = new StorageSession(contract, valueBytesMax(), sliced);
                StorageRun run = new StorageRun(session, valueBytesMax(), probe)) {
            run.run(steps);
        }
    }

    /** A server requires larger values than the other tests do, so the search goes as far as the storage's own limit allows. */
    private int valueBytesMax() {
        if (valueBytesMax == 0) {
            try (StorageSession session = new StorageSession(contract)) {
                long limit =
                        Math.min(Sizes.BYTES_MAX, session.backend().limits().valueBytesMax());
                valueBytesMax = (int) Math.max(limit, contract.valueBytesRequired());
            }
        }
        return valueBytesMax;
    }

    @Override
    public boolean canBeCopied() {
        if (!contract.durable() || !contract.outlivesItsProcess()) {
            return false;
        }
        try (StorageSession session = new StorageSession(contract)) {
            writeMarker(session);
            session.backend().close();
            Path copy = DirectoryCopy.of(session.directory());
            session.open(StorageSession.KEYSPACES);
            session.put(StorageSession.WIDE, MARKER.key(), MARKER.value());
            session.flush();
            session.backend().close();
            session.openAt(copy);
            return session.rows().equals(List.of(MARKER));
        }
    }

    @Override
    public void recover(Path directory, Serializable expectation, Probe probe) {
        Recoverable recoverable = (Recoverable) expectation;
        probe.checking(recoverable.rule());
        try (StorageSession session = new StorageSession(contract, valueBytesMax(), true)) {
            session.openAt(directory);
            List<StorageRow> found = session.rows();
            recoverable.require(found, probe);
            // What the kill left behind must not disturb later work. For batches, small states show that at less cost.
            if (found.size() < 1_000 || recoverable.operationRule() != null) {
                checkLaterWork(session, found, recoverable.operationRule() != null);
            }
        }
    }

    private static void checkLaterWork(StorageSession session, List<StorageRow> found, boolean load) {
        long expected = StorageModel.fingerprint(List.of(MARKER));
        if (load) {
            session.backend().replaceAll(new ListedRows(List.of(MARKER)));
        } else {
            expected += StorageModel.fingerprint(found);
            writeMarker(session);
        }
        session.reopen(StorageSession.KEYSPACES);
        if (StorageModel.fingerprint(session.rows()) != expected) {
            throw new AssertionError("the storage recovered, but had wrong rows after the next "
                    + (load ? "install" : "flush") + " and restart");
        }
    }

    private static void writeMarker(StorageSession session) {
        session.put(MARKER.keyspace(), MARKER.key(), MARKER.value());
        session.flush();
    }
}
