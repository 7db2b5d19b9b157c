package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.api.v3electionpb.ProclaimRequest;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.simulation.history.Hold;
import io.kvorum.simulation.history.LeaseHistory;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * Wants what only one can have, a lock or an office, by a lease; has it for a while and gives it up, or lets the lease run out;
 * again and again. It repeats a call that has failed with the same lease, at any member, and sometimes does so while it is the holder.
 */
public final class SimulatedContender {
    private static final int PAUSE_MILLISECONDS_MAX = 1_000;
    private static final int LIFETIME_SECONDS_MAX = 5;
    private static final int REPEAT_PAUSE_MILLISECONDS_MAX = 20;
    private static final int HOLDER_REPEATS_MAX = 3;

    private final Simulation simulation;
    private final Fleet fleet;
    private final SimulatedUser user;
    private final RandomGenerator random;
    private final LongFunction<Message> wish;
    private final Function<Message, List<Message>> rest;
    private final List<Hold> holds = new ArrayList<>();
    private int life;
    private boolean stopped;

    /**
     * Makes one.
     *
     * @param wish by the id of a lease
     * @param rest what is asked for afterwards, made of the answer; the last gives it up
     */
    private SimulatedContender(
            Simulation simulation,
            Fleet fleet,
            SimulatedUser user,
            String name,
            LongFunction<Message> wish,
            Function<Message, List<Message>> rest) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.user = user;
        this.random = simulation.random("contender " + name);
        this.wish = wish;
        this.rest = rest;
    }

    /** One who wants the lock {@code lock}. */
    public static SimulatedContender forLock(Simulation simulation, Fleet fleet, SimulatedUser user, String name) {
        ByteString lock = ByteString.copyFromUtf8("lock");
        return new SimulatedContender(
                simulation,
                fleet,
                user,
                name,
                lease -> LockRequest.newBuilder().setName(lock).setLease(lease).build(),
                answer -> List.of(UnlockRequest.newBuilder()
                        .setKey(((LockResponse) answer).getKey())
                        .build()));
    }

    /** One who wants to win the election {@code office}. */
    public static SimulatedContender forOffice(Simulation simulation, Fleet fleet, SimulatedUser user, String name) {
        ByteString office = ByteString.copyFromUtf8("office");
        return new SimulatedContender(
                simulation,
                fleet,
                user,
                name,
                lease -> CampaignRequest.newBuilder()
                        .setName(office)
                        .setLease(lease)
                        .build(),
                answer -> {
                    LeaderKey leader = ((CampaignResponse) answer).getLeader();
                    return List.of(
                            ProclaimRequest.newBuilder().setLeader(leader).build(),
                            ResignRequest.newBuilder().setLeader(leader).build());
                });
    }

    /** Begins again, whatever became of the last time. */
    public void start() {
        if (stopped) {
            return;
        }
        long asked = simulation.nanoseconds();
        int seconds = 1 + random.nextInt(LIFETIME_SECONDS_MAX);
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        ask(request, (LeaseGrantResponse lease) -> {
            long end = LeaseHistory.earliestEnd(
                    asked, Duration.ofSeconds(lease.getTTL()).toNanos());
            acquire(wish.apply(lease.getID()), end, life);
        });
        simulation.after(Duration.ofSeconds(seconds).plusMillis(random.nextInt(PAUSE_MILLISECONDS_MAX)), this::start);
    }

    private void acquire(Message request, long leaseEnd, int present) {
        if (stopped || present != life || simulation.nanoseconds() >= leaseEnd) {
            return;
        }
        Consumer<Message> won = answer -> {
            if (present == life) {
                Hold hold = new Hold(simulation.nanoseconds(), leaseEnd);
                holds.add(hold);
                for (int left = random.nextInt(HOLDER_REPEATS_MAX + 1); left > 0; left--) {
                    ask(request, again -> {});
                }
                goOn(hold, new ArrayDeque<>(rest.apply(answer)));
            }
        };
        ask(request, won, failure -> {
            // Only a call that has timed out is repeated at once.
            int longest =
                    failure.retry() == Retry.UNKNOWN_OUTCOME ? REPEAT_PAUSE_MILLISECONDS_MAX : PAUSE_MILLISECONDS_MAX;
            simulation.after(Duration.ofMillis(random.nextInt(longest)), () -> acquire(request, leaseEnd, present));
        });
    }

    private void goOn(Hold hold, Queue<Message> requests) {
        simulation.after(Duration.ofMillis(random.nextInt(PAUSE_MILLISECONDS_MAX)), () -> {
            Message next = requests.poll();
            if (next != null && !stopped) {
                if (requests.isEmpty()) {
                    hold.endAt(simulation.nanoseconds());
                }
                ask(next, answer -> {});
                goOn(hold, requests);
            }
        });
    }

    private <A> void ask(Message request, Consumer<A> next) {
        ask(request, next, failure -> {
            // The lease runs out by itself.
        });
    }

    private <A> void ask(Message request, Consumer<A> next, Consumer<KvorumException> failed) {
        SimulatedNode node = fleet.nodes().get(random.nextInt(fleet.nodes().size()));
        if (node.isServing()) {
            user.call(node, request, Reply.of(next, failed));
        }
    }

    /** Begins nothing further, and gives nothing up. */
    public void stop() {
        stopped = true;
    }

    /** Whatever it has may be lost. */
    public void beginAnew() {
        life++;
        holds.forEach(hold -> hold.endAt(simulation.nanoseconds()));
    }

    /** When it had what it wanted. */
    public List<Hold> holds() {
        return holds;
    }
}
