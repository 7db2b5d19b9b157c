package io.kvorum.tck.storage;

import io.kvorum.tck.search.Sizes;
import io.kvorum.tck.search.Sizes.Kind;
import io.kvorum.tck.search.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A step of the storage search. {@link StorageRun} executes it. A {@code seed} selects the keys, values or ranges. */
sealed interface StorageStep extends Step<StorageStep> {
    /** The keyspaces that a step writes. */
    enum Target {
        BULK,
        SMALL,
        WIDE,
        ALL
    }

    /** What happens in the middle of a load. */
    enum Midway {
        NOTHING,
        APPLY,
        SOURCE_FAILS,
        /** The load runs on another thread. It waits halfway until the next batch is applied, and then races with the writer. */
        WRITER_CONTINUES
    }

    /** What concurrent threads read. */
    enum Readers {
        NONE,
        STORAGE,
        SNAPSHOT,
        BOTH;

        Stream<Readers> simpler() {
            return this == BOTH
                    ? Stream.of(NONE, STORAGE, SNAPSHOT)
                    : Stream.of(NONE).filter(none -> this != NONE);
        }
    }

    /** What the writer does in a race. Each includes those before it. */
    enum Writes {
        NONE,
        FLUSHES,
        DEFRAGMENTS,
        INSTALLS
    }

    /** Applies batches of {@code rows} changes each. */
    record Apply(int batches, int rows, int valueBytes, int deletePercent, Target keyspace, int seed)
            implements StorageStep {
        static final Apply FEW_ROWS = new Apply(1, 6, 8, 0, Target.ALL, 0);

        @Override
        public List<StorageStep> simpler() {
            List<StorageStep> simpler = new ArrayList<>();
            Sizes.smaller(batches)
                    .forEach(n -> simpler.add(new Apply(n, rows, valueBytes, deletePercent, keyspace, seed)));
            Sizes.smaller(rows)
                    .forEach(n -> simpler.add(new Apply(batches, n, valueBytes, deletePercent, keyspace, seed)));
            Sizes.smaller(valueBytes)
                    .forEach(n -> simpler.add(new Apply(batches, rows, n, deletePercent, keyspace, seed)));
            if (deletePercent > 0) {
                simpler.add(new Apply(batches, rows, valueBytes, 0, keyspace, seed));
            }
            return simpler;
        }
    }

    /** Unless it is awaited, the flush runs beside the next steps. */
    record Flush(boolean awaited) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return awaited ? List.of() : List.of(new Flush(true));
        }
    }

    record Read(int seed) implements StorageStep {}

    /** Takes a snapshot, and does not read it yet. */
    record OpenSnapshot() implements StorageStep {}

    record ReadSnapshot(boolean close, int seed) implements StorageStep {}

    /** Opens a cursor on the storage or on a snapshot, and reads a few rows. */
    record OpenCursor(int seed) implements StorageStep {}

    record FinishCursors() implements StorageStep {}

    /** Starts threads that read during the next steps. If they are running, they get a new snapshot. */
    record StartReaders(Readers readers) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return Stream.<StorageStep>concat(
                            Stream.of(new OpenSnapshot()), readers.simpler().map(StartReaders::new))
                    .toList();
        }
    }

    /** Repeats a {@linkplain StorageRaces#round round} of steps while other threads read. */
    record Race(Readers readers, Writes writes, int rounds) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return Stream.<StorageStep>concat(
                            Stream.of(Writes.values())
                                    .takeWhile(fewer -> fewer != writes)
                                    .map(fewer -> new Race(readers, fewer, rounds)),
                            readers.simpler().map(fewer -> new Race(fewer, writes, rounds)))
                    .toList();
        }
    }

    /** From now on, the writer's calls come from changing threads. */
    record MoveWriter() implements StorageStep {}

    record StopReaders() implements StorageStep {}

    /** Holds back the storage's lanes during the next steps, after they have passed {@code after} pause points. */
    record HoldLanes(int after) implements StorageStep {}

    /** Otherwise a lane may not have begun its task, or reached the held point, before the next step. */
    record AwaitLanes() implements StorageStep {}

    record ReleaseLanes() implements StorageStep {}

    /** Overwrites, deletes and flushes in each round, and may defragment in every eighth, while cursors and snapshots stay open. */
    record Churn(int rounds, boolean defragments) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return defragments
                    ? List.of(new Churn(rounds, false), new Churn(Math.min(rounds, 8), rounds > 8))
                    : Sizes.smaller(rounds)
                            .<StorageStep>mapToObj(n -> new Churn(n, false))
                            .toList();
        }

        List<StorageStep> round(int number) {
            StorageStep last = defragments && number % 8 == 7 ? new Defragment(true) : new Flush(true);
            return List.of(new Apply(1, 40, 400, 30, Target.ALL, number), last);
        }
    }

    record Load(int rows, int valueBytes, Target keyspace, Midway midway, int seed) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            List<StorageStep> simpler = new ArrayList<>();
            simpler.add(new Apply(1, Math.max(1, rows), valueBytes, 0, keyspace, seed));
            if (midway != Midway.NOTHING) {
                simpler.add(new Load(rows, valueBytes, keyspace, Midway.NOTHING, seed));
            }
            Sizes.smaller(rows).forEach(n -> simpler.add(new Load(n, valueBytes, keyspace, midway, seed)));
            Sizes.smaller(valueBytes).forEach(n -> simpler.add(new Load(rows, n, keyspace, midway, seed)));
            simpler.add(new ApplyRows(this));
            return simpler;
        }
    }

    /** Applies the rows of a load as one batch. The load may only have filled the storage to a size that {@link Apply} misses. */
    record ApplyRows(Load of) implements StorageStep {}

    record Install() implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return List.of(new Flush(true), Apply.FEW_ROWS);
        }
    }

    record DiscardLoad() implements StorageStep {}

    record Defragment(boolean awaited) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return awaited ? List.of(new Flush(true)) : List.of(new Flush(true), new Defragment(true));
        }
    }

    record Reopen(boolean flushed) implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return flushed ? List.of(new Flush(true)) : List.of(new Reopen(true));
        }
    }

    /** Closes the storage without waiting for readers, a flush or a defragmentation, as a member that halts does. */
    record Halt() implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return List.of(new Reopen(false));
        }
    }

    record Crash() implements StorageStep {
        @Override
        public List<StorageStep> simpler() {
            return List.of(new Reopen(true));
        }
    }

    static List<StorageStep> draw(Sizes sizes, boolean durable) {
        SplittableRandom random = sizes.random();
        int reads = sizes.kills() ? 0 : 1;
        int restarts = durable ? 1 : 0;
        Sizes.Amount first = sizes.amount();
        return sizes.mix(
                new Apply(1, first.count(), first.bytes(), random.nextInt(2) * 10, Target.ALL, random.nextInt(1_000)),
                List.<Kind<StorageStep>>of(
                        new Kind<>(1 + 4 * reads, () -> List.of(apply(sizes))),
                        new Kind<>(1, () -> List.of(deletion(sizes), new Defragment(random.nextBoolean()))),
                        new Kind<>(2, () -> List.of(new Flush(random.nextBoolean()))),
                        new Kind<>(2, () -> List.of(load(sizes), new Install())),
                        new Kind<>(reads, () -> List.of(load(sizes))),
                        new Kind<>(reads, () -> List.of(random.nextInt(3) == 0 ? new DiscardLoad() : new Install())),
                        new Kind<>(1, () -> List.of(new Defragment(random.nextBoolean()))),
                        new Kind<>(1, () -> List.of(new OpenSnapshot())),
                        new Kind<>(2 * reads, () -> List.of(new Read(random.nextInt(1_000)))),
                        new Kind<>(reads, () -> List.of(new ReadSnapshot(random.nextBoolean(), random.nextInt(1_000)))),
                        new Kind<>(reads, () -> List.of(new OpenCursor(random.nextInt(1_000)))),
                        new Kind<>(reads, () -> List.of(new FinishCursors())),
                        new Kind<>(reads, () -> besideReaders(sizes)),
                        new Kind<>(restarts, () -> List.of(new Reopen(random.nextBoolean()))),
                        new Kind<>(restarts * reads, () -> List.of(new Crash()))));
    }

    private static List<StorageStep> besideReaders(Sizes sizes) {
        StorageStep background = sizes.random().nextBoolean() ? new Flush(true) : new Defragment(true);
        return List.of(new StartReaders(Readers.BOTH), apply(sizes), background, new StopReaders());
    }

    private static Apply deletion(Sizes sizes) {
        Target keyspace = sizes.random().nextBoolean() ? Target.BULK : Target.ALL;
        return new Apply(
                1, sizes.amount().count(), 1, 100, keyspace, sizes.random().nextInt(1_000));
    }

    private static Apply apply(Sizes sizes) {
        SplittableRandom random = sizes.random();
        Sizes.Amount amount = sizes.amount();
        int batches = random.nextInt(3) == 0 ? Sizes.size(random, Math.min(amount.count(), 2_000)) : 1;
        int deletePercent = List.of(0, 0, 10, 30, 50).get(random.nextInt(5));
        return new Apply(
                batches,
                amount.count() / batches,
                amount.bytes(),
                deletePercent,
                target(random),
                random.nextInt(1_000));
    }

    private static Load load(Sizes sizes) {
        SplittableRandom random = sizes.random();
        Sizes.Amount amount = sizes.amount();
        Midway midway =
                random.nextBoolean() ? Midway.NOTHING : List.of(Midway.values()).get(random.nextInt(3));
        int rows = random.nextInt(10) == 0 ? 0 : amount.count();
        return new Load(rows, amount.bytes(), target(random), midway, random.nextInt(1_000));
    }

    private static Target target(SplittableRandom random) {
        return random.nextBoolean() ? Target.ALL : List.of(Target.values()).get(random.nextInt(3));
    }
}
