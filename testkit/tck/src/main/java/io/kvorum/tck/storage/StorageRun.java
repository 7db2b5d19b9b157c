package io.kvorum.tck.storage;

import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import io.kvorum.tck.LaneHolder;
import io.kvorum.tck.Violation;
import io.kvorum.tck.search.Probe;
import io.kvorum.tck.search.Sizes;
import io.kvorum.tck.storage.StorageStep.Apply;
import io.kvorum.tck.storage.StorageStep.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the steps of one scenario on a storage and on the model.
 *
 * <p>Shrinking leaves only the steps that a failure needs. So a failure is blamed on a load if the scenario has had one, or else on a
 * defragmentation, other threads, a restart, or the call that showed it.
 */
final class StorageRun implements AutoCloseable {
    private final StorageSession session;
    private final Probe probe;
    private final StorageModel model = new StorageModel();
    private final RandomRows rows;
    private final KeptBytes kept = new KeptBytes();
    private final OtherThreads others = new OtherThreads();
    private final StorageReaders readers = new StorageReaders(this::checking, this::expected, others);
    private final List<CompletionStage<Void>> defragmentations = new ArrayList<>();
    private final List<WriteBatch> applied = new ArrayList<>();
    private @Nullable PendingFlush flush;
    private @Nullable PendingLoad load;
    private @Nullable String operationRule;
    private String lastRule = "";
    private boolean restarted;
    /** A storage may give up a defragmentation that overlaps a load, as long as it stays usable. */
    private boolean defragmentationMayFail;

    private record PendingFlush(CompletionStage<Void> stage, int position) {}

    /** @param resumed lets a load on another thread continue */
    private record PendingLoad(
            CompletableFuture<LoadedRows> result, CompletableFuture<Void> resumed, List<StorageRow> rows) {
        LoadedRows loaded() {
            resumed.complete(null);
            return Await.result(result);
        }
    }

    /** @param session not opened yet */
    StorageRun(StorageSession session, int valueBytesMax, Probe probe) {
        this.session = session;
        this.probe = probe;
        rows = new RandomRows(model, valueBytesMax);
    }

    void run(List<StorageStep> steps) {
        try {
            killable("STO-2", () -> session.open(StorageSession.KEYSPACES));
            steps.forEach(this::execute);
            checkEverything();
            readers.finish();
            readers.close();
            boolean held = releaseLanes();
            if (awaitBackgroundWork() || held) {
                checkEverything();
            }
        } catch (AssertionError wrong) {
            if (lastRule.equals(Violation.NO_RULE)) {
                // If new reads are wrong too, they decide the rule for a cursor that stayed open.
                IntStream.range(0, 16).forEach(seed -> read(new SplittableRandom(seed)));
                checking(Violation.NO_RULE);
            }
            throw wrong;
        } finally {
            // A reused buffer makes other checks fail too, so this failure replaces theirs.
            kept.requireUnchanged(() -> probe.checking("STO-17"));
        }
    }

    private void execute(StorageStep step) {
        probe.executing(step);
        kept.nextStep();
        perform(step);
        // The first reads of new threads, or the closing of their previous snapshot, race with the next step.
        if (!(step instanceof StorageStep.StartReaders)) {
            others.await();
            readers.afterStep();
        }
        probe.requireNotHalted(session.runtime());
    }

    private void perform(StorageStep step) {
        if (step instanceof Apply apply) {
            apply(rows.batches(apply));
        } else if (step instanceof StorageStep.ApplyRows apply) {
            apply(List.of(rows.batch(apply.of())));
        } else if (step instanceof StorageStep.Flush request) {
            flush(request.awaited());
        } else if (step instanceof StorageStep.Read read) {
            read(new SplittableRandom(read.seed()));
        } else if (step instanceof StorageStep.OpenSnapshot) {
            readers.openSnapshot(backend());
        } else if (step instanceof StorageStep.ReadSnapshot read) {
            readSnapshot(read);
        } else if (step instanceof StorageStep.OpenCursor open) {
            readers.openCursor(backend(), new SplittableRandom(open.seed()));
        } else if (step instanceof StorageStep.FinishCursors) {
            readers.finishCursors();
        } else if (step instanceof StorageStep.StartReaders start) {
            readers.startThreads(backend(), start.readers());
        } else if (step instanceof StorageStep.Race race) {
            for (int round = 0; round < race.rounds(); round++) {
                StorageRaces.round(race, round).forEach(this::execute);
            }
            readers.stopThreads();
        } else if (step instanceof StorageStep.Churn churn) {
            IntStream.range(0, churn.rounds())
                    .forEach(round -> churn.round(round).forEach(this::execute));
        } else if (step instanceof StorageStep.HoldLanes hold) {
            LaneHolder.of(session.runtime()).holdAfter(hold.after());
        } else if (step instanceof StorageStep.AwaitLanes) {
            LaneHolder.of(session.runtime()).awaitStops();
        } else if (step instanceof StorageStep.ReleaseLanes) {
            releaseLanes();
        } else if (step instanceof StorageStep.MoveWriter) {
            others.moveWriter();
        } else if (step instanceof StorageStep.Halt) {
            halt();
        } else if (step instanceof StorageStep.StopReaders) {
            readers.stopThreads();
        } else if (step instanceof Load request) {
            load(request);
        } else if (step instanceof StorageStep.Install) {
            install();
        } else if (step instanceof StorageStep.DiscardLoad) {
            discardLoad();
        } else if (step instanceof StorageStep.Defragment request) {
            defragment(request.awaited());
        } else if (step instanceof StorageStep.Reopen reopen) {
            reopen(reopen.flushed());
        } else {
            crash();
        }
    }

    private void apply(List<WriteBatch> batches) {
        prepare(batches);
        killable(
                "STO-3",
                () -> batches.forEach(batch -> {
                    checking("STO-3");
                    others.run(() -> backend().apply(batch));
                    resumeLoad();
                }));
    }

    private List<WriteBatch> prepare(List<WriteBatch> batches) {
        batches.forEach(model::apply);
        batches.forEach(readers::beforeApply);
        applied.addAll(batches);
        return batches;
    }

    private void flush(boolean awaited) {
        awaitFlush();
        killable("STO-2", () -> {
            flush = new PendingFlush(others.call(backend()::flush), model.position());
            if (awaited) {
                Await.result(flush.stage());
            }
        });
        if (awaited) {
            awaitFlush();
        }
    }

    private void awaitFlush() {
        PendingFlush pending = flush;
        if (pending != null) {
            flush = null;
            checking("STO-2");
            Await.result(pending.stage());
            model.flushed(pending.position());
        }
    }

    private void load(Load step) {
        discardLoad();
        operationRule = "STO-6";
        defragmentationMayFail |= !defragmentations.isEmpty();
        List<StorageRow> replacement = rows.replacement(step);
        int midway = new SplittableRandom(step.seed()).nextInt(replacement.size() + 1);
        if (step.midway() == StorageStep.Midway.WRITER_CONTINUES) {
            startLoad(replacement, midway);
            return;
        }
        List<WriteBatch> batches =
                step.midway() == StorageStep.Midway.APPLY ? prepare(rows.batches(Apply.FEW_ROWS)) : List.of();
        ListedRows source = step.midway() == StorageStep.Midway.SOURCE_FAILS
                ? new ListedRows(replacement, midway)
                : new ListedRows(
                        replacement,
                        midway,
                        () -> batches.forEach(batch -> {
                            others.start(() -> backend().apply(batch));
                            others.await();
                        }));
        killable("STO-6", () -> {
            try {
                load = new PendingLoad(
                        CompletableFuture.completedFuture(backend().load(source)),
                        new CompletableFuture<>(),
                        replacement);
            } catch (ListedRows.SourceFailure expected) {
                return;
            }
            if (step.midway() == StorageStep.Midway.SOURCE_FAILS) {
                throw new AssertionError("load() returned although its source failed");
            }
        });
    }

    private void startLoad(List<StorageRow> replacement, int midway) {
        checking("STO-6");
        CompletableFuture<Void> reached = new CompletableFuture<>();
        // The timeout frees a writer that waits for the load, because a member's load would continue too.
        CompletableFuture<Void> resumed = new CompletableFuture<Void>().completeOnTimeout(null, 20, TimeUnit.SECONDS);
        ListedRows source = new ListedRows(replacement, midway, () -> {
            reached.complete(null);
            resumed.join();
        });
        load = new PendingLoad(others.supply(() -> backend().load(source)), resumed, replacement);
        Await.result(CompletableFuture.anyOf(reached, load.result()));
    }

    private void resumeLoad() {
        if (load != null) {
            load.resumed().complete(null);
        }
    }

    private void install() {
        PendingLoad pending = load;
        if (pending != null) {
            LoadedRows loaded = pending.loaded();
            readers.beforeInstall(pending.rows());
            model.replace(pending.rows());
            killable("STO-6", () -> others.run(loaded::install));
            model.flushed();
            discardLoad(); // closing does nothing after an install
        }
    }

    private void discardLoad() {
        PendingLoad pending = load;
        if (pending != null) {
            load = null;
            killable("STO-6", () -> others.runElsewhere(pending.loaded()::close));
        }
    }

    private void defragment(boolean awaited) {
        operationRule = operationRule == null ? "STO-10" : operationRule;
        defragmentationMayFail |= load != null;
        killable("STO-10", () -> {
            others.runElsewhere(() -> defragmentations.add(backend().defragment()));
            if (awaited) {
                awaitDefragmentations();
            }
        });
    }

    private void awaitDefragmentations() {
        resumeLoad();
        for (CompletionStage<Void> stage : defragmentations) {
            Await.result(defragmentationMayFail ? stage.exceptionally(abandoned -> null) : stage);
        }
        defragmentations.clear();
        defragmentationMayFail = false;
    }

    private boolean releaseLanes() {
        return probe.release(LaneHolder.of(session.runtime()));
    }

    /** Returns whether there was any. */
    private boolean awaitBackgroundWork() {
        boolean running = flush != null || !defragmentations.isEmpty();
        awaitFlush();
        killable(defragmentations.isEmpty() ? "STO-2" : "STO-10", this::awaitDefragmentations);
        return running;
    }

    private void reopen(boolean flushed) {
        if (flushed) {
            flush(true);
        }
        readers.finish();
        discardLoad();
        awaitBackgroundWork();
        killable("STO-2", () -> others.run(backend()::close));
        checking("STO-5");
        readers.close(); // a snapshot may be closed after its storage
        recover();
    }

    /** The stages of the abandoned work may fail, or never complete. */
    private void halt() {
        discardLoad();
        others.await();
        readers.beforeHalt();
        killable("STO-2", () -> others.runElsewhere(backend()::close));
        readers.close();
        flush = null;
        defragmentations.clear();
        recover();
    }

    /** The contract's hook copies files, so no requested work runs meanwhile. A load that is not installed stays on disk. */
    private void crash() {
        readers.finish();
        releaseLanes();
        awaitBackgroundWork();
        session.crash();
        readers.close();
        load = null;
        recover();
    }

    private void recover() {
        releaseLanes(); // a member's lanes end before another process opens the directory
        restarted = true;
        killable("STO-2", () -> session.open(StorageSession.KEYSPACES));
        List<StorageRow> found = session.rows();
        Recoverable recoverable = recoverable(operationRule);
        if (!model.recoveredTo(found)) {
            // An older state may come from a flush as well as from the load or defragmentation beside it.
            boolean undecided =
                    operationRule != null && recoverable.outdated().contains(StorageModel.fingerprint(found));
            probe.checking(undecided ? Violation.NO_RULE : recoverable.ruleFor(found));
            throw new AssertionError(model.describeRecovery(found).facts());
        }
    }

    private void read(SplittableRandom random) {
        ExpectedRows expected = expected();
        checking("STO-3");
        expected.checkLookups(backend(), 100, random);
        checkOrderedReads(expected, random.nextLong(), same -> {
            expected.checkScans(backend(), 12, same);
            expected.checkGetAll(backend(), expected.anyKeyspace(same), Sizes.size(same, 3_000), same);
        });
    }

    /** If the storage's own reads are wrong too, the snapshot is not at fault. Shrinking cannot show that within the rounds of a race. */
    private void readSnapshot(StorageStep.ReadSnapshot step) {
        try {
            readers.readSnapshot(step.close(), new SplittableRandom(step.seed()));
        } catch (AssertionError wrong) {
            String blamed = lastRule;
            checkEverything();
            checking(blamed);
            throw wrong;
        }
    }

    private void checkEverything() {
        kept.nextStep();
        SplittableRandom random = new SplittableRandom(0);
        read(random);
        ExpectedRows expected = expected();
        checking("STO-3");
        checkWrittenKeys(expected, 300);
        checkOrderedReads(expected, 0, same -> {
            expected.checkAll(backend(), false);
            expected.checkAll(backend(), true);
            for (Keyspace keyspace : StorageSession.KEYSPACES) {
                expected.checkGetAll(backend(), keyspace, Integer.MAX_VALUE, same);
            }
        });
    }

    /** If a lookup disagrees with the model too, the rows are wrong, and not the scan. Nor is it at fault if it is right the next time. */
    private void checkOrderedReads(ExpectedRows expected, long seed, Consumer<SplittableRandom> reads) {
        checking("STO-4");
        try {
            reads.accept(new SplittableRandom(seed));
        } catch (AssertionError wrong) {
            checking("STO-3");
            checkWrittenKeys(expected, Integer.MAX_VALUE);
            releaseLanes();
            awaitBackgroundWork();
            checking("STO-4");
            reads.accept(new SplittableRandom(seed));
            probe.checking(Violation.NO_RULE);
            throw new AssertionError(
                    wrong.getMessage() + ". The same reads were right after the background work had finished", wrong);
        }
    }

    private void checkWrittenKeys(ExpectedRows expected, int sampleSize) {
        int stride = applied.stream().mapToInt(WriteBatch::size).sum() / sampleSize + 1;
        int seen = 0;
        for (WriteBatch batch : applied) {
            for (int i = 0; i < batch.size(); i++) {
                if (seen++ % stride == 0) {
                    expected.checkLookup(backend(), batch.keyspace(i), batch.key(i));
                }
            }
        }
    }

    /** A kill does not repeat exactly, so shrinking may leave needless steps. It is therefore blamed on the operation that it interrupts. */
    private void killable(String rule, Runnable operation) {
        checking(rule);
        boolean ownRule = rule.equals("STO-6") || rule.equals("STO-10");
        probe.killable(session.directory(), recoverable(ownRule ? rule : null), operation);
    }

    private Recoverable recoverable(@Nullable String rule) {
        return new Recoverable(model.recoverable(), model.outdated(), rule);
    }

    private void checking(String rule) {
        lastRule = rule;
        boolean content = rule.equals("STO-3") || rule.equals("STO-4");
        String blamed = operationRule != null ? operationRule : readers.threadsRule();
        probe.checking(
                blamed != null ? blamed : others.writerMoves() ? "STO-7" : restarted && content ? "STO-2" : rule);
    }

    private ExpectedRows expected() {
        return new ExpectedRows(model, rows.bulkKeys(), kept);
    }

    private StorageBackend backend() {
        return session.backend();
    }

    @Override
    public void close() {
        try (others) {
            readers.close();
        } finally {
            if (load != null) {
                load.loaded().close();
            }
        }
    }
}
