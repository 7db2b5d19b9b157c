package io.kvorum.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link LeaseDeadlines} keeps a thousand ended leases or more, whose keys no memory limit would count. */
final class EndedLeaseTest {
    private static final List<ByteString> KEYS = List.of(ByteString.copyFromUtf8("a"), ByteString.copyFromUtf8("b"));

    private final LeaseWorld world = new LeaseWorld(1);

    @Test
    void aRevokedLeaseReleasesItsKeys() {
        TimedLease lease = grantWithKeys();
        assertThat(world.revoke(lease.id())).isEqualTo(KEYS);
        assertThat(lease.keys()).isEmpty();
    }

    @Test
    void aLeaseThatASnapshotReplacesReleasesItsKeys() {
        TimedLease lease = grantWithKeys();
        world.table.beginReplacement().takeOver();
        assertThat(lease.keys()).isEmpty();
    }

    private TimedLease grantWithKeys() {
        world.grant(1, 60);
        KEYS.forEach(key -> world.table.attach(key, 1));
        return world.table.find(1);
    }
}
