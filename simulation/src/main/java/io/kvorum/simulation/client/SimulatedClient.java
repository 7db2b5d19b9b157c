package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.simulation.history.Observation;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A client that reads and writes at random, one call at a time, and remembers what it was told. It stays with a member for
 * a while and goes to another one after a failure, as a client with several endpoints does.
 */
public final class SimulatedClient {
    /** How many keys these clients use. */
    static final int KEYS = 8;

    private static final int BURST = 4;
    private static final int BURST_PAUSE_MILLISECONDS_MAX = 60;
    private static final Duration PATIENCE = Duration.ofSeconds(12);
    private static final int CHANGE_ONE_IN = 8;

    private final Simulation simulation;
    private final Fleet fleet;
    private final SimulatedUser user;
    private final int pauseMillisecondsMax;
    private final boolean readsOnly;
    private final RandomGenerator random;
    private final List<Observation> observations = new ArrayList<>();
    private final Set<String> attempted = new LinkedHashSet<>();
    private final Map<String, String> refused = new LinkedHashMap<>();
    private SimulatedNode node;
    private long[] lastModRevision = new long[KEYS];
    private int writes;
    private long call;
    private int ended;
    private int failures;
    private int forgotten;
    private long burstEnd;
    private boolean inCall;
    private boolean stopped;

    /**
     * Makes a client.
     *
     * @param pauseMillisecondsMax longest pause between two calls
     * @param readsOnly whether it only reads, and linearizably: no write holds it up at a leader that leads no more
     */
    public SimulatedClient(
            Simulation simulation, Fleet fleet, SimulatedUser user, int pauseMillisecondsMax, boolean readsOnly) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.user = user;
        this.pauseMillisecondsMax = pauseMillisecondsMax;
        this.readsOnly = readsOnly;
        this.random = simulation.random("client " + user.name());
        this.node = anyNode();
        fleet.onEnd(this::connectionBroke);
    }

    public void start() {
        pause();
    }

    /** Shortens the pauses for a while. */
    public void hurry(Duration duration) {
        burstEnd = now() + duration.toNanos();
        if (!inCall) {
            pause();
        }
    }

    /** Begins no further call. */
    public void stop() {
        stopped = true;
    }

    /** Whatever it was told of later revisions is lost, and that may be. */
    public void forgetAfter(long revision) {
        int before = observations.size();
        observations.removeIf(observation -> observation.revision() > revision);
        forgotten += before - observations.size();
    }

    /** Answers whose content was lost, and might be. */
    public int forgotten() {
        return forgotten;
    }

    public List<Observation> observations() {
        return observations;
    }

    /** Who makes its calls. */
    public SimulatedUser user() {
        return user;
    }

    /** Every value it tried to write, acknowledged or not. */
    public Set<String> attempted() {
        return attempted;
    }

    /** Values of writes that were refused in a way that promises they never happen, with the refusal. */
    public Map<String, String> refused() {
        return refused;
    }

    public int failures() {
        return failures;
    }

    /** The call under way ends without an answer: it may or may not have had an effect. */
    private void connectionBroke(SimulatedNode broken) {
        if (broken == node && inCall) {
            goElsewhere();
        }
    }

    private SimulatedNode anyNode() {
        return fleet.nodes().get(random.nextInt(fleet.nodes().size()));
    }

    private void goElsewhere() {
        failures++;
        node = anyNode();
        pause();
    }

    private void pause() {
        long thisCall = ++call;
        ended = 0;
        inCall = false;
        int longest = now() < burstEnd ? BURST_PAUSE_MILLISECONDS_MAX : pauseMillisecondsMax;
        simulation.after(Duration.ofMillis(1 + random.nextInt(longest)), () -> {
            if (!stopped && thisCall == call) {
                act();
            }
        });
    }

    private void act() {
        if (!node.isServing() || random.nextInt(CHANGE_ONE_IN) == 0) {
            node = anyNode();
        }
        if (!node.isServing()) {
            pause();
            return;
        }
        inCall = true;
        int key = random.nextInt(KEYS);
        // A member that hangs does not answer; the client then goes on, and its call may or may not have had an effect.
        long thisCall = call;
        simulation.after(PATIENCE, () -> {
            if (thisCall == call) {
                goElsewhere();
            }
        });
        if (readsOnly) {
            read(key, false);
            return;
        }
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> put(key, 1);
            case 3 -> {
                // Several at once: they travel and are applied together.
                for (int i = 0; i < BURST; i++) {
                    put((key + i) % KEYS, BURST);
                }
            }
            case 4 -> delete(key);
            case 5, 6 -> swap(key);
            case 7 -> putTwo(key);
            case 8 -> read(key, true);
            default -> read(key, false);
        }
    }

    /** @param together how many puts make up the present call */
    private void put(int key, int together) {
        long asked = simulation.nanoseconds();
        String value = newValue();
        Reply<PutAnswer> reply = reply(together, value, answer -> {
            long revision = answer.header().revision();
            lastModRevision[key] = revision;
            observations.add(new Observation.Written(asked, now(), keyName(key), value, revision));
        });
        call(putRequest(key, value), noting(Permission.Type.WRITE, false, reply, key));
    }

    private void delete(int key) {
        long asked = simulation.nanoseconds();
        Reply<DeleteRangeAnswer> reply = reply(
                1,
                null,
                answer -> observations.add(new Observation.Deleted(
                        asked,
                        now(),
                        keyName(key),
                        answer.deleted(),
                        answer.header().revision())));
        call(
                DeleteRangeRequest.newBuilder().setKey(keyBytes(key)).build(),
                noting(Permission.Type.WRITE, false, reply, key));
    }

    private void swap(int key) {
        long asked = simulation.nanoseconds();
        String value = newValue();
        long expected = random.nextInt(4) == 0 ? 0 : lastModRevision[key];
        Reply<TxnAnswer> reply = reply(
                1,
                value,
                answer -> observations.add(new Observation.Swapped(
                        asked,
                        now(),
                        keyName(key),
                        value,
                        expected,
                        answer.succeeded(),
                        answer.header().revision())));
        call(
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(keyBytes(key))
                                .setTarget(Compare.CompareTarget.MOD)
                                .setModRevision(expected))
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(key, value)))
                        .build(),
                noting(Permission.Type.READWRITE, false, reply, key));
    }

    /** Two keys in one revision. */
    private void putTwo(int key) {
        long asked = simulation.nanoseconds();
        int other = (key + 1) % KEYS;
        String value = newValue();
        String second = newValue();
        Reply<TxnAnswer> reply = reply(1, value, answer -> {
            long revision = answer.header().revision();
            observations.add(new Observation.Written(asked, now(), keyName(key), value, revision));
            observations.add(new Observation.Written(asked, now(), keyName(other), second, revision));
        });
        call(
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(key, value)))
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(other, second)))
                        .build(),
                noting(Permission.Type.WRITE, false, reply, key, other));
    }

    /** @param serializable whether the member may answer from what it has, without asking the others */
    private void read(int key, boolean serializable) {
        long asked = simulation.nanoseconds();
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(keyBytes(key))
                .setSerializable(serializable)
                .build();
        Reply<RangeAnswer> reply = reply(1, null, answer -> {
            ByteString row = answer.rows().isEmpty() ? null : answer.rows().get(0);
            String value = row == null ? null : Rows.value(row).toStringUtf8();
            long modRevision = row == null ? 0 : Rows.modRevision(row);
            long revision = answer.header().revision();
            if (serializable) {
                observations.add(new Observation.OldRead(asked, now(), keyName(key), value, modRevision, revision));
            } else {
                lastModRevision[key] = modRevision;
                observations.add(new Observation.Read(asked, now(), keyName(key), value, modRevision, revision));
            }
        });
        call(request, noting(Permission.Type.READ, serializable, reply, key));
    }

    private void call(Message request, Reply<?> reply) {
        user.call(node, request, reply);
    }

    /** Remembers, too, that the user was let have these keys. */
    private <A> Reply<A> noting(Permission.Type need, boolean past, Reply<A> reply, int... keys) {
        SimulatedNode asked = node;
        long at = now();
        return Reply.of(
                answer -> {
                    for (int key : keys) {
                        user.had(asked, need, keyName(key), at, past);
                    }
                    reply.complete(answer);
                },
                reply::fail);
    }

    /** @param value what the call wants to write; null for nothing, or nothing unique */
    private <A> Reply<A> reply(int together, String value, Consumer<A> remember) {
        long thisCall = call;
        return new Reply<>() {
            @Override
            public void complete(A answer) {
                if (thisCall == call) {
                    remember.accept(answer);
                    end(together);
                }
            }

            @Override
            public void fail(KvorumException failure) {
                if (value != null && failure.retry() != Retry.UNKNOWN_OUTCOME) {
                    refused.put(value, failure.text());
                }
                if (thisCall == call) {
                    failures++;
                    node = anyNode();
                    end(together);
                }
            }
        };
    }

    private void end(int together) {
        if (++ended == together) {
            pause();
        }
    }

    private String newValue() {
        String value = user.name() + "-" + writes++;
        attempted.add(value);
        return value;
    }

    private long now() {
        return simulation.nanoseconds();
    }

    private static PutRequest putRequest(int key, String value) {
        return PutRequest.newBuilder()
                .setKey(keyBytes(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    /** All keys that these clients use. */
    public static List<String> keys() {
        return IntStream.range(0, KEYS).mapToObj(SimulatedClient::keyName).toList();
    }

    static String keyName(int key) {
        return "key-" + key;
    }

    private static ByteString keyBytes(int key) {
        return ByteString.copyFromUtf8(keyName(key));
    }
}
