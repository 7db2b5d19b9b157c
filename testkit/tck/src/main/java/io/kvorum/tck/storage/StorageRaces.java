package io.kvorum.tck.storage;

import io.kvorum.tck.search.Effort;
import io.kvorum.tck.storage.StorageStep.Apply;
import io.kvorum.tck.storage.StorageStep.Defragment;
import io.kvorum.tck.storage.StorageStep.Flush;
import io.kvorum.tck.storage.StorageStep.Load;
import io.kvorum.tck.storage.StorageStep.Midway;
import io.kvorum.tck.storage.StorageStep.MoveWriter;
import io.kvorum.tck.storage.StorageStep.Race;
import io.kvorum.tck.storage.StorageStep.Readers;
import io.kvorum.tck.storage.StorageStep.StartReaders;
import io.kvorum.tck.storage.StorageStep.Target;
import io.kvorum.tck.storage.StorageStep.Writes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The scenarios that precede the random ones. A race does not shrink reliably, so they begin with the simplest possible cause. */
final class StorageRaces {
    private StorageRaces() {}

    static List<List<StorageStep>> scenarios(Effort effort, boolean durable) {
        List<List<StorageStep>> scenarios = new ArrayList<>();
        effort.seeds().forEach(seed -> scenarios.add(withHeldLanes((int) seed, durable)));
        // A snapshot may pin what a cursor alone would lose, so they take turns.
        for (int rounds : effort.scale(10) > 0 ? List.of(5, effort.scale(150)) : List.of(5)) {
            scenarios.add(longLived(List.of(), rounds));
            scenarios.add(longLived(List.of(new StorageStep.OpenSnapshot()), rounds));
        }
        // A short search has only the scenarios that include the others.
        if (effort.scale(10) > 0) {
            scenarios.add(withoutReaders());
            for (Writes writes : List.of(Writes.NONE, Writes.FLUSHES)) {
                scenarios.add(afterWrites(new Race(Readers.STORAGE, writes, effort.scale(100))));
                scenarios.add(afterWrites(new Race(Readers.SNAPSHOT, writes, effort.scale(100))));
            }
            IntStream.range(0, effort.scale(4)).forEach(seed -> scenarios.add(growing(seed)));
            scenarios.add(afterWrites(new Race(Readers.BOTH, Writes.DEFRAGMENTS, effort.scale(20))));
        }
        scenarios.add(afterWrites(new MoveWriter(), new Race(Readers.BOTH, Writes.INSTALLS, 1 + effort.scale(12))));
        for (int i = 0; durable && i <= effort.scale(4); i++) {
            scenarios.add(afterWrites(
                    new MoveWriter(),
                    new StartReaders(Readers.BOTH),
                    new Flush(false),
                    new Defragment(false),
                    new StorageStep.Halt()));
        }
        return scenarios;
    }

    /** Background work falls behind another operation. Consecutive seeds pair each kind of both, with the lanes stopped later and later. */
    private static List<StorageStep> withHeldLanes(int seed, boolean durable) {
        List<StorageStep> background =
                List.of(new Flush(false), new Defragment(false), new StorageStep.Churn(5, false));
        StorageStep restart = durable ? new StorageStep.Crash() : new StorageStep.Read(seed);
        List<List<StorageStep>> operations = List.of(
                List.of(new StorageStep.Install(), apply(~seed)),
                List.of(apply(~seed), new StorageStep.OpenSnapshot(), new StorageStep.OpenCursor(seed), apply(seed)),
                List.of(apply(~seed), new Defragment(true), new Flush(true)),
                List.of(apply(~seed), durable ? new StorageStep.Halt() : new Flush(true)),
                List.of(new StorageStep.AwaitLanes(), new StorageStep.Install(), apply(~seed)));
        List<StorageStep> steps = new ArrayList<>(afterWrites());
        int number = Math.abs(seed - 1);
        for (List<StorageStep> operation : operations) {
            // Dead rows give a defragmentation work. The load comes before the hold, because it may need the same lane.
            steps.add(new Apply(1, 200, 200, 60, Target.ALL, seed));
            if (operation.contains(new StorageStep.Install())) {
                steps.add(new Load(300, 200, Target.ALL, Midway.NOTHING, seed));
            }
            steps.addAll(List.of(
                    new StorageStep.HoldLanes(number / 3 % 10),
                    background.get(number % 3),
                    new StorageStep.Read(seed)));
            steps.addAll(operation);
            steps.addAll(List.of(new StorageStep.ReleaseLanes(), new StorageStep.Read(seed), restart));
        }
        return steps;
    }

    /** Several cursors, because a random one may have no rows left. */
    private static List<StorageStep> longLived(List<StorageStep> snapshots, int rounds) {
        List<StorageStep> steps = new ArrayList<>(afterWrites());
        steps.addAll(snapshots);
        IntStream.range(0, 12).forEach(seed -> steps.add(new StorageStep.OpenCursor(seed)));
        steps.addAll(List.of(new StorageStep.Churn(rounds, true), new StorageStep.FinishCursors()));
        return steps;
    }

    /** The races' steps one by one, so that a bug that needs no reader threads shrinks to a few of them. */
    private static List<StorageStep> withoutReaders() {
        List<StorageStep> steps = new ArrayList<>(afterWrites(new MoveWriter()));
        for (Writes writes : List.of(Writes.FLUSHES, Writes.FLUSHES, Writes.FLUSHES, Writes.INSTALLS)) {
            steps.addAll(round(new Race(Readers.NONE, writes, 1), steps.size()));
        }
        return steps;
    }

    /**
     * A new storage doubles up to about 12 MiB under readers, and shrinks again. An engine remaps or resizes only once at each size, so
     * only repetition on new storages hits that moment reliably.
     */
    private static List<StorageStep> growing(int seed) {
        StartReaders readers = new StartReaders(seed % 2 == 0 ? Readers.STORAGE : Readers.BOTH);
        List<StorageStep> steps = new ArrayList<>();
        for (int rows = 4; rows <= 512; rows *= 2) {
            steps.addAll(List.of(readers, new Apply(1, rows, 16 << 10, 0, Target.BULK, seed + rows), new Flush(true)));
        }
        for (int rows : List.of(768, 240)) {
            steps.addAll(List.of(
                    new Apply(1, rows, 1, 100, Target.BULK, seed), readers, new Flush(true), new Defragment(true)));
        }
        return steps;
    }

    /** Kills during flushes alone, so that a flush that is not atomic is not blamed on an operation that includes one. */
    static List<StorageStep> killedFlushes(Effort effort) {
        return IntStream.range(0, effort.scale(12))
                .boxed()
                .flatMap(seed -> Stream.<StorageStep>of(new Apply(1, 200, 200, 10, Target.ALL, seed), new Flush(true)))
                .toList();
    }

    /** An engine may split a batch at a size or a row count. These have about 20 MiB or 50,000 rows, and repeat because a kill may miss. */
    static List<List<StorageStep>> largeBatches(Effort effort) {
        return IntStream.range(0, effort.scale(2))
                .boxed()
                .flatMap(seed -> Stream.of(
                        new Apply(1, 1_700, 16 << 10, 0, Target.BULK, seed),
                        new Apply(1, 50_000, 8, 0, Target.BULK, seed)))
                .map(apply -> List.<StorageStep>of(apply, new Flush(true)))
                .toList();
    }

    /** Many storages keep flushed and unflushed rows in different places, so readers need both. */
    private static List<StorageStep> afterWrites(StorageStep... steps) {
        Stream<StorageStep> writes =
                Stream.of(new Apply(1, 400, 200, 0, Target.ALL, 1), new Flush(true), apply(2), new StorageStep.Read(0));
        return Stream.concat(writes, Stream.of(steps)).toList();
    }

    /** One round of a race. Without threads, the writer reads in their place, so that a bug that needs no race is not blamed on one. */
    static List<StorageStep> round(Race race, int seed) {
        if (race.readers() != Readers.NONE) {
            return writes(race, seed);
        }
        // Cursors and a snapshot take turns, because a snapshot may hide a pooled reader that an open cursor still
        // uses.
        List<StorageStep> steps =
                new ArrayList<>(List.of(new StorageStep.OpenCursor(seed), new StorageStep.OpenCursor(~seed)));
        steps.addAll(writes(race, seed));
        steps.addAll(
                List.of(new StorageStep.Read(seed), new StorageStep.FinishCursors(), new StorageStep.OpenSnapshot()));
        steps.addAll(writes(race, seed + 1));
        steps.add(new StorageStep.ReadSnapshot(true, seed));
        return steps;
    }

    /** The readers get a new snapshot in each round. */
    private static List<StorageStep> writes(Race race, int seed) {
        StartReaders readers = new StartReaders(race.readers());
        StorageStep read = new StorageStep.Read(seed);
        Flush flush = new Flush(false);
        return switch (race.writes()) {
            case NONE -> List.of(readers);
            case FLUSHES -> List.of(readers, apply(seed), flush, apply(~seed));
            case DEFRAGMENTS -> List.of(readers, new Defragment(false), apply(seed), flush, new Defragment(true), read);
            case INSTALLS ->
                List.of(
                        readers,
                        new StorageStep.OpenCursor(seed),
                        flush,
                        new Load(300, 200, Target.ALL, Midway.WRITER_CONTINUES, seed),
                        new Defragment(false),
                        readers,
                        read,
                        apply(seed),
                        new StorageStep.Install(),
                        new Load(30, 200, Target.ALL, Midway.NOTHING, ~seed),
                        flush,
                        new StorageStep.DiscardLoad(),
                        new StorageStep.FinishCursors(),
                        new Defragment(true),
                        read);
        };
    }

    private static Apply apply(int seed) {
        return new Apply(3, 8, 200, 20, Target.ALL, seed);
    }
}
