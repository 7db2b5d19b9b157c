package io.kvorum.engine.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.MemberId;
import java.util.Map;
import java.util.TreeMap;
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

    private static HashVerdict of(int members, int... hashes) {
        Map<MemberId, Integer> byMember = new TreeMap<>();
        for (int i = 0; i < hashes.length; i++) {
            byMember.put(new MemberId(i + 1), hashes[i]);
        }
        return HashVerdict.of(byMember, members);
    }

    private static HashVerdict verdict(boolean undecided, long... deviating) {
        return new HashVerdict(
                java.util.Arrays.stream(deviating).mapToObj(MemberId::new).toList(), undecided);
    }
}
