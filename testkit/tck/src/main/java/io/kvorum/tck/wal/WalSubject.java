package io.kvorum.tck.wal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.wal.WalCorruptionException;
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
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Connects a log's contract class to the search. */
final class WalSubject implements Subject<WalStep> {
    private static final Bytes MARKER = Bytes.utf8("marker");

    private final WriteAheadLogContract contract;

    WalSubject(WriteAheadLogContract contract) {
        this.contract = contract;
    }

    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        Search.serve(new WalSubject(KilledProcess.contract(WriteAheadLogContract.class, arguments[0])));
    }

    @Override
    public Object contract() {
        return contract;
    }

    @Override
    public String sliceRule() {
        return "WAL-11";
    }

    @Override
    public List<WalStep> steps(Sizes sizes) {
        return WalStep.draw(sizes, contract.durable());
    }

    @Override
    public List<List<WalStep>> races(Effort effort) {
        return WalStep.races(effort);
    }

    @Override
    public void checkLeaks(Leaks leaks) {
        WalLeaks.check(contract, leaks);
    }

    @Override
    public void run(List<WalStep> steps, boolean sliced, Probe probe) {
        probe.checking("WAL-4");
        Path root = newFolder();
        try (WalSession session = new WalSession(contract, root.resolve("wal"), sliced);
                WalRun run = new WalRun(session, probe)) {
            run.run(steps);
        } finally {
            DirectoryCopy.delete(root);
        }
    }

    @Override
    public boolean canBeCopied() {
        if (!contract.durable() || !contract.outlivesItsProcess()) {
            return false;
        }
        Path root = newFolder();
        try (WalSession session = new WalSession(contract, root.resolve("wal"))) {
            session.open().append((byte) 1, MARKER);
            session.log().sync();
            session.log().close();
            try (WalSession copy = new WalSession(contract, DirectoryCopy.of(session.directory()))) {
                session.openAfterCrash();
                session.log().append((byte) 1, MARKER);
                session.log().sync();
                session.log().close();
                return copy.openAfterCrash().size() == 1;
            }
        } finally {
            DirectoryCopy.delete(root);
        }
    }

    @Override
    public void recover(Path directory, Serializable expectation, Probe probe) {
        WalModel model = ((WalModel) expectation).copy();
        probe.checking(model.blame("WAL-4"));
        try (WalSession session = new WalSession(contract, directory)) {
            List<WalRecord> replayed = session.openAfterCrash();
            model.recoveredTo(session.log(), replayed, probe);
            // What the kill left behind must not disturb later records.
            probe.checking(model.blame("WAL-5"));
            model.synced(model.append((byte) 1, MARKER));
            session.log().append((byte) 1, MARKER);
            session.log().sync();
            replayed = session.reopen();
            model.recoveredTo(session.log(), replayed, probe);
        } catch (WalCorruptionException tornWrite) {
            probe.checking(model.blame("WAL-5"));
            throw tornWrite;
        }
    }

    private static Path newFolder() {
        try {
            return Files.createTempDirectory("wal");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
