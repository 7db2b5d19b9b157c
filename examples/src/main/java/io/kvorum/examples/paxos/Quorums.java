package io.kvorum.examples.paxos;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;
import java.util.function.ToLongFunction;

/** The quorum sizes. Paxos is safe if every phase 1 quorum intersects every phase 2 quorum. All members need the same settings. */
record Quorums(List<MemberId> members, int phase1, int phase2) {
    static final ConfigKey<Long> PHASE_1 =
            ConfigKey.number("phase1-quorum", 0, 0, 99, "Members that elect a leader; 0 means a majority.");
    static final ConfigKey<Long> PHASE_2 =
            ConfigKey.number("phase2-quorum", 0, 0, 99, "Members that commit an entry; 0 means a majority.");

    static Quorums of(Config config, List<MemberId> members) {
        int all = members.size();
        return new Quorums(members, size(config.get(PHASE_1), all), size(config.get(PHASE_2), all));
    }

    private static int size(long setting, int all) {
        return setting == 0 ? all / 2 + 1 : (int) Math.min(setting, all);
    }

    boolean intersect() {
        return phase1 + phase2 > members.size();
    }

    /** The highest value that a phase 2 quorum has reached. */
    long reached(ToLongFunction<MemberId> value) {
        return members.stream().mapToLong(value).sorted().toArray()[members.size() - phase2];
    }

    /** Members own the ballots in turn, so no ballot has two leaders. */
    long nextBallot(MemberId owner, long above) {
        return above + 1 + Math.floorMod(members.indexOf(owner) - above - 1, members.size());
    }
}
