package io.kvorum.benchmarks.growth;

import static io.kvorum.benchmarks.growth.Session.expect;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.api.v3lockpb.UnlockResponse;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Operations that grow with the number of clients: their connections, their roles, and their places in the queue of a lock. */
final class ClientOperations {
    private static final long POLL_MILLISECONDS = 10;

    private ClientOperations() {}

    static void connections(Session session, int count) throws InterruptedException {
        session.put(0);
        RangeRequest read = RangeRequest.newBuilder().setKey(session.key(0)).build();

        try (LoadConnections clients = session.connect(count)) {
            IntFunction<CompletableFuture<?>> firstRead =
                    n -> new BlockingClient(clients.of(n), Session.TIMEOUT_SECONDS)
                            .start("KV/Range", read, RangeResponse.parser())
                            .thenAccept(response -> expect("keys", 1, response.getKvsCount()));
            session.stopwatch()
                    .once("open N connections, with a read on each", () -> Session.forEach(count, firstRead));
            Stopwatch.Action oneRead =
                    () -> expect("keys", 1, session.range(read.toBuilder()).getKvsCount());
            session.stopwatch().repeat("read beside N idle connections", oneRead);
        }
    }

    /** The roles stay, so a later run adds only the missing ones. */
    static void roles(Session session, int count) throws InterruptedException {
        int present = countRoles(session);
        Session.forEach(count - present, n -> addRole(session, "growth-" + (present + n)));
        String role = session.name().toStringUtf8();
        Message grant = AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(Permission.newBuilder().setKey(session.key(0)))
                .build();
        Message delete = AuthRoleDeleteRequest.newBuilder().setRole(role).build();
        session.stopwatch().repeat("add, change and delete a role, beside N", () -> {
            addRole(session, role).join();
            session.client(0).call("Auth/RoleGrantPermission", grant);
            session.client(0).call("Auth/RoleDelete", delete);
        });
        session.stopwatch()
                .repeat("list N roles", () -> expect("roles", Math.max(count, present), countRoles(session)));
    }

    private static CompletableFuture<Empty> addRole(Session session, String name) {
        Message request = AuthRoleAddRequest.newBuilder().setName(name).build();
        return session.client(0).start("Auth/RoleAdd", request, Empty.parser());
    }

    private static int countRoles(Session session) {
        return session.client(0)
                .call("Auth/RoleList", AuthRoleListRequest.getDefaultInstance(), AuthRoleListResponse.parser())
                .getRolesCount();
    }

    /** Each waiter releases the lock as soon as it has it. */
    static void locks(Session session, int waiters) throws InterruptedException {
        long[] leases = new long[waiters + 1];
        LeaseOperations.grant(session, leases);
        LockResponse first = lock(session, waiters, leases[waiters]).join();
        AtomicInteger served = new AtomicInteger();
        CompletableFuture<?>[] turns = new CompletableFuture<?>[waiters];
        session.stopwatch().once("N clients begin to wait for a lock", () -> {
            Arrays.setAll(
                    turns,
                    n -> lock(session, n, leases[n]).thenCompose(held -> {
                        served.incrementAndGet();
                        return unlock(session, n, held);
                    }));
            CompletableFuture<Object> anyEnded = CompletableFuture.anyOf(turns);
            while (countQueue(session) <= waiters && !anyEnded.isDone()) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLISECONDS);
            }
            anyEnded.getNow(null); // throws if a call has failed
        });
        expect("waiters that got the lock while it was held", 0, served.get());
        session.stopwatch().once("pass a lock through N waiters", () -> {
            unlock(session, waiters, first).join();
            CompletableFuture.allOf(turns).join();
        });
        expect("keys left in the queue", 0L, countQueue(session));
        LeaseOperations.revoke(session, leases);
    }

    private static long countQueue(Session session) {
        return session.range(session.allKeys().setCountOnly(true)).getCount();
    }

    private static CompletableFuture<LockResponse> lock(Session session, int client, long lease) {
        Message request =
                LockRequest.newBuilder().setName(session.name()).setLease(lease).build();
        return session.client(client).start("v3lockpb.Lock/Lock", request, LockResponse.parser());
    }

    private static CompletableFuture<UnlockResponse> unlock(Session session, int client, LockResponse held) {
        Message request = UnlockRequest.newBuilder().setKey(held.getKey()).build();
        return session.client(client).start("v3lockpb.Lock/Unlock", request, UnlockResponse.parser());
    }
}
