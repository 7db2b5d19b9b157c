package io.kvorum.engine.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.MemberId;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HashVerdictTest {
    @Test
    void r320_theMajorityOfAllMembersIsRight() {
        assertThat(of(3, 7, 7, 7)).isEqualTo(verdict(false));
        assertThat(of(3, 7, 8, 7)).isEqualTo(verdict(false, 2));
        assertThat(of(5, 7, 7, 8, 9, 7)).isEqualTo(verdict(false, 3, 4));
    }

    @Test
    void r320_withoutAMajorityNobodyCanTell() {
        assertThat(of(2, 7, 8)).isEqualTo(verdict(true));
        assertThat(of(3, 7, 8, 9)).isEqualTo(verdict(true));
        assertThat(of(5, 7, 7, 8)).as("two were not heard").isEqualTo(verdict(true));
        assertThat(of(4, 7, 7, 8, 8)).isEqualTo(verdict(true));
    }

    @Test
    void whoIsNotHeardIsNotBlamed() {
        assertThat(of(3, 7)).isEqualTo(verdict(false));
        assertThat(of(3, 7, 7)).isEqualTo(verdict(false));
    }

    @Test
    void learnersDoNotOutvoteVotersThatTheQuorumNeeds() {
        assertThat(withVoters(4, 5, 8, 8, 7, 7, 7)).isEqualTo(verdict(true));
        assertThat(withVoters(3, 5, 8, 7, 7, 8, 8)).isEqualTo(verdict(true));
        assertThat(withVoters(2, 3, 8, 7, 8)).isEqualTo(verdict(true));
        assertThat(withVoters(3, 4, 7, 7, 8, 7)).isEqualTo(verdict(false, 3));
        assertThat(withVoters(3, 4, 7, 7, 7, 8)).isEqualTo(verdict(false, 4));
    }

    private static HashVerdict of(int members, int... hashes) {
        return withVoters(members, members, hashes);
    }

    /** The first members are the voters. */
    private static HashVerdict withVoters(int voters, int members, int... hashes) {
        Map<MemberId, Integer> byMember = new TreeMap<>();
        for (int i = 0; i < hashes.length; i++) {
            byMember.put(new MemberId(i + 1), hashes[i]);
        }
        return HashVerdict.of(
                byMember,
                members,
                LongStream.rangeClosed(1, voters).mapToObj(MemberId::new).toList());
    }

    private static HashVerdict verdict(boolean undecided, long... deviating) {
        return new HashVerdict(
                java.util.Arrays.stream(deviating).mapToObj(MemberId::new).toList(), undecided);
    }
}
