package io.kvorum.ctl.lease;

import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.output.Ids;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.ctl.output.LeaseViews;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.Session;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;

/** Renews a lease once, or until it expires or is revoked (T164, T177, T178). */
final class KeepAlive implements Action {
    /** While standard output is blocked, responses beyond this number are not printed. */
    private static final int UNPRINTED_MAX = 1_000;

    @Override
    public void run(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("lease keep-alive command needs lease ID as argument");
        }
        long id = Lease.id(line.words().get(0));
        try (Session session = Session.open(line, invocation)) {
            if (line.isOn("once")) {
                once(id, session);
            } else {
                boolean paused;
                do {
                    paused = untilLost(id, session, invocation);
                } while (paused);
            }
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.BAD_CONNECTION, refused);
        }
    }

    private static void once(long id, Session session) {
        LeaseKeepAliveResponse response = session.server()
                .call(
                        "etcdserverpb.Lease/LeaseKeepAlive",
                        LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                        LeaseKeepAliveResponse.parser(),
                        Server.UNLIMITED);
        if (response.getTTL() <= 0) {
            throw new Failure(Failure.BAD_CONNECTION, "etcdserver: requested lease not found");
        }
        session.print(LeaseViews.renewed(response));
    }

    /**
     * Returns true if this process was paused beyond the lease's deadline. The cluster may have been paused too, and then the lease
     * still exists.
     */
    private static boolean untilLost(long id, Session session, Invocation invocation) {
        // Printing happens on this thread, so a blocked standard output cannot delay a renewal. Empty marks the end.
        BlockingQueue<Optional<LeaseKeepAliveResponse>> responses = new LinkedBlockingQueue<>();
        try (KeptLease lease = session.server().client().keep(id, response -> {
            if (responses.size() < UNPRINTED_MAX || response.getTTL() <= 0) {
                responses.add(Optional.of(response));
            }
        })) {
            CompletableFuture<Void> lost = lease.lost().whenComplete((none, error) -> responses.add(Optional.empty()));
            Optional<LeaseKeepAliveResponse> next = responses.take();
            Instant expiry = Instant.now();
            while (next.isPresent() && next.get().getTTL() > 0) {
                if (lease.alive()) {
                    expiry = Instant.now().plusSeconds(next.get().getTTL());
                }
                session.print(LeaseViews.renewed(next.get()));
                invocation.out().flush();
                next = responses.take();
            }
            lost.get();
            // A running process reports the loss earlier, by the safety margin.
            if (next.isEmpty() && Instant.now().isAfter(expiry)) {
                return true;
            }
            // etcdctl reports an outage longer than the TTL like an expiry.
            if (next.isEmpty() && !invocation.isExact()) {
                throw new Failure(
                        Failure.BAD_CONNECTION,
                        "lease " + Ids.lease(id) + " may have expired: no server renewed it within its TTL."
                                + " Check it with \"lease timetolive\"");
            }
            if (session.printer().is("simple")) {
                invocation.out().line("lease " + Ids.lease(id) + " expired or revoked.");
            }
        } catch (EtcdException failure) {
            throw session.server().failure(failure);
        } catch (ExecutionException rejected) {
            if (rejected.getCause() instanceof EtcdException failure) {
                throw session.server().failure(failure);
            }
            throw new IllegalStateException(rejected);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
