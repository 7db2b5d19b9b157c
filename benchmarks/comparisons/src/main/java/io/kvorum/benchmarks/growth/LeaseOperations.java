package io.kvorum.benchmarks.growth;

import static io.kvorum.benchmarks.growth.Session.expect;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeResponse;
import java.util.function.IntFunction;

/** Many leases, none of which expires. */
final class LeaseOperations {
    private static final long TTL_SECONDS = 3_600;

    private LeaseOperations() {}

    static void leases(Session session, int count) throws InterruptedException {
        Stopwatch stopwatch = session.stopwatch();
        int others = countLeases(session);
        long[] ids = new long[count];
        stopwatch.once("grant N leases", () -> grant(session, ids));
        Streams<LeaseKeepAliveResponse> renewals =
                new Streams<>(session, "Lease/LeaseKeepAlive", LeaseKeepAliveResponse.parser());
        stopwatch.repeat("renew N leases", () -> {
            for (int n = 0; n < count; n++) {
                renewals.send(
                        n, LeaseKeepAliveRequest.newBuilder().setID(ids[n]).build());
            }
            for (int n = 0; n < count; n++) {
                expect("TTL after a renewal", TTL_SECONDS, renewals.take().getTTL());
            }
        });
        stopwatch.repeat("list N leases", () -> expect("leases", others + count, countLeases(session)));
        stopwatch.once("revoke N leases", () -> revoke(session, ids));
        expect("leases after the revocations", others, countLeases(session));
    }

    /** Fills the array with the IDs of new leases. */
    static void grant(Session session, long[] ids) throws InterruptedException {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        Session.forEach(
                ids.length,
                n -> session.client(n)
                        .start("Lease/LeaseGrant", request, LeaseGrantResponse.parser())
                        .thenAccept(granted -> ids[n] = granted.getID()));
    }

    static void revoke(Session session, long[] ids) throws InterruptedException {
        IntFunction<Message> request =
                n -> LeaseRevokeRequest.newBuilder().setID(ids[n]).build();
        Session.forEach(
                ids.length,
                n -> session.client(n).start("Lease/LeaseRevoke", request.apply(n), LeaseRevokeResponse.parser()));
    }

    private static int countLeases(Session session) {
        return session.client(0)
                .call("Lease/LeaseLeases", LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse.parser())
                .getLeasesCount();
    }
}
