package io.kvorum.examples.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kvorum.junit.KvorumCluster;
import io.kvorum.junit.KvorumMember;
import io.kvorum.junit.KvorumTest;
import org.junit.jupiter.api.Test;

// region page
@KvorumTest(members = 3)
class LostLeaderTest {
    @Test
    void survivesTheLossOfItsLeader(KvorumCluster etcd) {
        etcd.put("colour", "blue");

        KvorumMember leader = etcd.leader();
        leader.kill();
        assertEquals("blue", etcd.get("colour").orElseThrow());

        leader.start(); // with its data
        etcd.awaitAgreement();
    }
}
// endregion
