package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.simulation.history.LeaseHistory;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Takes a lease, binds a key to it, renews it a few times at any member, and lets it expire; again and again. */
public final class SimulatedLeaseHolder {
    private static final int RENEWALS_MAX = 8;

    private final Simulation simulation;
    private final Fleet fleet;
    private final SimulatedUser user;
    private final String name;
    private final RandomGenerator random;
    private final LeaseCrowd crowd;
    private final List<Tenure> tenures = new ArrayList<>();
    private final Set<String> attempted = new LinkedHashSet<>();
    private int count;
    private boolean stopped;

    public SimulatedLeaseHolder(Simulation simulation, Fleet fleet, SimulatedUser user, String name) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.user = user;
        this.name = name;
        this.random = simulation.random("lease holder " + name);
        this.crowd = new LeaseCrowd(user, simulation.random("lease crowd " + name));
    }

    /** Begins a new lease, whatever became of the last one. */
    public void start() {
        if (stopped) {
            return;
        }
        SimulatedNode node = fleet.nodes().get(random.nextInt(fleet.nodes().size()));
        if (node.isServing()) {
            crowd.grantBurst(node);
            new Tenure("lease-" + name + "-" + count++).begin(node);
        }
        simulation.after(Duration.ofMillis(1_000 + random.nextInt(3_000)), this::start);
    }

    /** Begins no further lease and renews none. */
    public void stop() {
        stopped = true;
    }

    /**
     * Keys that were bound in later revisions are lost, and may be. So are all renewals: they stand in no log, and only the
     * lost members may have known of them, while the survivor, a leader then that nobody heard, saw the lease expire.
     */
    public void forgetAfter(long revision) {
        tenures.removeIf(tenure -> tenure.boundRevision > revision);
        tenures.forEach(tenure -> tenure.renewedAt.clear());
    }

    /** The leases whose key is known to have been bound. */
    public List<LeaseHistory> histories() {
        return tenures.stream()
                .filter(tenure -> tenure.boundRevision > 0)
                .map(Tenure::history)
                .toList();
    }

    /** Every value it tried to write. */
    public Set<String> attempted() {
        return attempted;
    }

    /** Number of leases without keys that it was granted beside the checked ones. */
    public long crowdLeases() {
        return crowd.granted();
    }

    /** Number of renewals that succeeded. */
    public long renewals() {
        return tenures.stream()
                .mapToLong(tenure -> Math.max(0, tenure.renewedAt.size() - 1))
                .sum();
    }

    private final class Tenure {
        private final String key;
        private final List<Long> renewedAt = new ArrayList<>();
        private long id;
        private long lifetime;
        private long boundRevision;
        private int renewalsLeft;

        Tenure(String key) {
            this.key = key;
        }

        LeaseHistory history() {
            return new LeaseHistory(key, lifetime, renewedAt, boundRevision);
        }

        void begin(SimulatedNode node) {
            long asked = simulation.nanoseconds();
            renewalsLeft = random.nextInt(RENEWALS_MAX);
            LeaseGrantRequest request =
                    LeaseGrantRequest.newBuilder().setTTL(1 + random.nextInt(4)).build();
            user.call(node, request, reply((LeaseGrantResponse answer) -> {
                id = answer.getID();
                lifetime = Duration.ofSeconds(answer.getTTL()).toNanos();
                renewedAt.add(asked);
                bind(node);
            }));
        }

        private void bind(SimulatedNode node) {
            attempted.add(key + "-value");
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFromUtf8(key + "-value"))
                    .setLease(id)
                    .build();
            user.call(node, put, reply((PutAnswer answer) -> {
                boundRevision = answer.header().revision();
                tenures.add(this);
            }));
            renewLater();
        }

        private void renewLater() {
            if (renewalsLeft-- > 0) {
                simulation.after(Duration.ofMillis(200 + random.nextInt((int) (lifetime / 2_000_000))), this::renew);
            }
        }

        private void renew() {
            SimulatedNode node = fleet.nodes().get(random.nextInt(fleet.nodes().size()));
            if (stopped) {
                return;
            }
            if (node.isServing()) {
                user.enterBriefly(node, context -> renew(node, context));
            }
            renewLater();
        }

        private void renew(SimulatedNode node, RequestContext context) {
            long asked = simulation.nanoseconds();
            KeepAliveStream stream =
                    node.services().find(Lease.class).orElseThrow().keepAlive(context, new RenewalSink(asked));
            crowd.sample()
                    .forEach(other -> stream.request(
                            LeaseKeepAliveRequest.newBuilder().setID(other).build()));
            stream.request(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            stream.halfClose();
        }

        /** Takes the response for this lease. */
        private final class RenewalSink implements EagerSink<LeaseKeepAliveResponse> {
            private final long asked;

            RenewalSink(long asked) {
                this.asked = asked;
            }

            @Override
            public boolean offer(LeaseKeepAliveResponse answer) {
                if (answer.getID() == id && answer.getTTL() > 0) {
                    renewedAt.add(asked);
                }
                return true;
            }

            @Override
            public void complete() {
                // One answer was all.
            }

            @Override
            public void fail(KvorumException failure) {
                // The lease may run out now, which is allowed.
                user.isToLogIn(failure.text());
            }
        }
    }

    private <A> Reply<A> reply(Consumer<A> next) {
        return Reply.of(next, failure -> {
            // Without a lease there is nothing to watch.
        });
    }
}
