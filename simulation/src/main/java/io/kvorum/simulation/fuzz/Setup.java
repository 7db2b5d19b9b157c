package io.kvorum.simulation.fuzz;

import io.kvorum.replication.driver.ProtocolDriver;
import io.kvorum.replication.protocol.Limits;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The cluster and the limits that a seed draws.
 *
 * @param drivers supply each member's protocols and their codec, and never run
 * @param members the voters at the start
 * @param batchesMax the unsynced batches above which the log takes no more
 * @param encodes whether messages pass through the codec, which is slow
 */
record Setup(
        Function<MemberId, ProtocolDriver> drivers,
        long seed,
        int members,
        int learners,
        boolean changesMembers,
        Limits limits,
        int batchesMax,
        boolean appliesAhead,
        boolean encodes) {
    /** The smallest ratio of the election timeout to the heartbeat interval that a server accepts. */
    static final int ELECTION_TICKS = 5;

    private static final int LARGE = 1 << 20;

    static Setup draw(
            Function<MemberId, ProtocolDriver> drivers, long seed, List<Integer> sizes, boolean mayChangeMembers) {
        RandomGenerator random = new SplittableRandom(seed).split();
        return new Setup(
                drivers,
                seed,
                sizes.get(random.nextInt(sizes.size())),
                mayChangeMembers ? oneOf(random, 0, 0, 1) : 0,
                mayChangeMembers && random.nextInt(3) == 0,
                new Limits(
                        ELECTION_TICKS,
                        oneOf(random, 1, 1, 100, LARGE),
                        oneOf(random, 1, 3, 64),
                        oneOf(random, 100, LARGE, LARGE),
                        oneOf(random, 200, LARGE, LARGE, LARGE),
                        oneOf(random, 0, 100, LARGE, LARGE)),
                oneOf(random, 1, 2, 64, 64),
                random.nextInt(4) == 0,
                random.nextInt(16) == 0);
    }

    static int oneOf(RandomGenerator random, int... values) {
        return values[random.nextInt(values.length)];
    }

    @Override
    public String toString() {
        return members + " voters, " + learners + " learners, " + limits;
    }
}
