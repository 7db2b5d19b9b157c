package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.Http;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestMember;

/** Checks that the members' comparison of their fingerprints raises no false alarm. A restart resets a member's counts. */
public final class Fingerprints {
    private Fingerprints() {}

    /** The member has found no difference so far. */
    public static void assertNoMismatch(TestMember member) {
        assertThat(Http.metric(member.endpoint(), "kvorum_fingerprint_mismatches_total"))
                .as("fingerprint mismatches of %s", member.name())
                .isZero();
    }

    /** The same, after waiting for the member's first comparison. */
    public static void assertComparedWithoutMismatch(TestMember member) {
        Await.until(
                () -> member.name() + " compares fingerprints",
                () -> Http.metric(member.endpoint(), "kvorum_fingerprint_comparisons_total") > 0);
        assertNoMismatch(member);
    }
}
