package io.kvorum.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member starts at second 0 of its clock. Lease time is 0 at its election, and the lease's deadline is second 11. */
final class ElectionGraceTest {
    private static final long SECOND = 1_000_000_000L;

    private final ElectionGrace grace = new ElectionGrace(0);

    private void electAfterOutage(long seconds) {
        grace.onLeaderKnown(true, 0);
        grace.onLeaderKnown(false, 1_000 * SECOND);
        grace.begin((1_000 + seconds) * SECOND, 0);
    }

    private long end(long spreadSecond) {
        return grace.end(11 * SECOND, spreadSecond * SECOND) / SECOND;
    }

    private void scan(long second, int lateRenewals) {
        for (int i = 0; i < lateRenewals; i++) {
            grace.onLateRenewal();
        }
        grace.onScan(second * SECOND);
    }

    @ParameterizedTest(name = "outage of {0} s")
    @CsvSource({"1, 41", "60, 60", "3600, 150"})
    void theGraceCoversTheBackoffAfterTheOutage(long outage, long expected) {
        electAfterOutage(outage);
        assertThat(end(1_000)).isEqualTo(expected);
        assertThat(end(20)).as("a second after etcd's deadline").isEqualTo(21);
    }

    @Test
    void aRestartCountsAsALongOutageEvenIfAnotherMemberLeadsFirst() {
        grace.onLeaderKnown(true, 5 * SECOND);
        grace.onLeaderKnown(false, 14 * SECOND);
        grace.begin(15 * SECOND, 0);
        assertThat(end(1_000)).isEqualTo(140);
    }

    @Test
    void eachLateRenewalExtendsTheGraceUpToTheSpreadDeadline() {
        electAfterOutage(1);
        scan(40, 1);
        scan(41, 0);
        assertThat(end(1_000)).isEqualTo(70);
        assertThat(end(20)).isEqualTo(21);
    }

    @Test
    void aBacklogOfRenewalsExtendsItBeyondTheSpreadDeadline() {
        electAfterOutage(1);
        scan(40, ElectionGrace.BACKLOG_RENEWALS);
        assertThat(end(20)).isEqualTo(41);
    }

    @Test
    void theLongestLeaseDoesNotOverflow() {
        electAfterOutage(1);
        assertThat(grace.end(Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
    }
}
