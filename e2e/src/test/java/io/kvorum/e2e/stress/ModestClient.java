package io.kvorum.e2e.stress;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.testing.TestMember;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Reads a key, deletes it and renews a lease a few times per second. It repeats each call until it succeeds at some member. */
final class ModestClient implements Consumer<Client> {
    static final String DELETION = "deletion";

    final AtomicInteger rounds = new AtomicInteger();

    private final Members members;
    private final long lease;

    ModestClient(Run run) {
        members = run.members;
        lease = run.operator.insist(connection -> connection.grant(Run.LONG_LEASE_SECONDS));
    }

    @Override
    public void accept(Client client) {
        Connection connection = client.connection;
        persist(client, "read", connection::revision);
        persist(
                client,
                DELETION,
                () -> connection.kv().deleteRange(Requests.delete("modest", "").build()));
        persist(
                client,
                "renewal",
                () -> assertThat(connection.renew(lease)).as("TTL").isPositive());
        rounds.incrementAndGet();
        client.pause(100);
        if (!client.conditions.onlyInserts()) {
            // This gives the deletion something to delete. No promise covers the put, so it must not delay the next
            // round.
            connection
                    .stub(KVGrpc::newFutureStub, Run.TIMEOUT)
                    .put(Requests.put("modest", "").build());
        }
    }

    private void persist(Client client, String name, Runnable call) {
        long since = System.nanoTime();
        while (true) {
            TestMember member = client.connection.member();
            boolean hadMajority = members.hasHealthyMajority();
            Status status = client.connection.attempt(call);
            if (status.isOk() || client.isStopping()) {
                return;
            } else if (!hadMajority || !members.hasHealthyMajority()) {
                since = System.nanoTime();
            } else if (members.isHealthy(member)) {
                long seconds = Duration.ofNanos(System.nanoTime() - since).toSeconds();
                client.records.setbacks.add(new Records.Setback(name, member.name(), status, seconds));
            }
            if (client.connection.member().equals(member)) {
                client.connection.reconnect();
            }
            client.pause(100);
        }
    }
}
