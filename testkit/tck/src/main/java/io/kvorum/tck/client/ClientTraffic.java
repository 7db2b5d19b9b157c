package io.kvorum.tck.client;

import static io.kvorum.tck.TransportReporter.violation;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.tck.Await;
import io.kvorum.tck.Relay;
import io.kvorum.tck.Relay.Direction;
import io.kvorum.tck.Relay.Event;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Random gets and puts through a relay. A protocol may add to a key or a value, so the service looks for each inside what it receives. */
final class ClientTraffic {
    private static final Pattern KEY = Pattern.compile("k\\d+x");
    private static final int LARGE = ClientNode.REQUEST_BYTES_MAX * 3 / 4;

    private record Request(boolean isPut, String key, String value, AtomicInteger arrivals) {
        @Override
        public String toString() {
            return (isPut ? "the put of " : "the get of ") + key + " with a value of " + value.length() + " bytes";
        }
    }

    private final ClientTransportContract contract;
    private final ClientNode node;
    private final Waits waits;
    private final String url;
    private final Relay relay;
    private final Random random;
    private final Map<String, Request> requests = new ConcurrentHashMap<>();
    private final List<String> altered = new CopyOnWriteArrayList<>();
    private String phase = "without network faults: ";

    ClientTraffic(ClientTransportContract contract, ClientNode node, Waits waits, String url) throws IOException {
        this.contract = contract;
        this.node = node;
        this.waits = waits;
        this.url = url;
        this.relay = contract.reporter.relay(url);
        this.random = contract.reporter.random();
        node.services().onRange((get, reply) -> {
            Request request = arrive(false, get.getKey(), ByteString.EMPTY);
            respond(() -> reply.complete(
                    ScriptedServices.found(get.getKey().toStringUtf8(), request == null ? "" : request.value)));
        });
        node.services().onPut((put, reply) -> {
            arrive(true, put.getKey(), put.getValue());
            respond(() -> reply.complete(new PutAnswer(ScriptedServices.HEADER, null)));
        });
        TransportClient client = connect();
        for (boolean put : new boolean[] {false, true}) {
            Request request = draw(put, 16);
            send(client, request);
            waits.read(client);
            assumeTrue(
                    request.arrivals.get() == 1 && altered.isEmpty(),
                    "not tested: the service did not recognize " + request);
        }
    }

    private Request arrive(boolean isPut, ByteString key, ByteString value) {
        Matcher found = KEY.matcher(key.toStringUtf8());
        Request request = found.find() ? requests.get(found.group()) : null;
        if (isPut && (request == null || !request.isPut || !value.toStringUtf8().contains(request.value))) {
            altered.add("the service received a put of " + value.size() + " bytes instead of " + request);
        } else if (request != null && request.isPut == isPut && request.arrivals.incrementAndGet() > 1) {
            altered.add(request + " reached the service twice");
        }
        return request;
    }

    /** At once or later on another thread, so that concurrent calls complete out of order. */
    private void respond(Runnable response) {
        if (random.nextBoolean()) {
            response.run();
        } else {
            CompletableFuture.delayedExecutor(random.nextInt(3_000), TimeUnit.MICROSECONDS, Runnable::run)
                    .execute(response);
        }
    }

    private TransportClient connect() throws IOException {
        return contract.connectAndKeep(URI.create(relay.url()));
    }

    private Request draw(boolean put, int lengthMax) {
        int length = Relay.longTail(random, Math.min(lengthMax, contract.valueBytesMax()));
        String value =
                random.ints(length, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
        Request request = new Request(
                put ? contract.hasPut() : !contract.hasGet(), "k" + requests.size() + "x", value, new AtomicInteger());
        requests.put(request.key, request);
        return request;
    }

    private void send(TransportClient client, Request request) {
        Executable sending =
                request.isPut ? () -> client.put(request.key, request.value) : () -> client.get(request.key);
        assertTimeoutPreemptively(waits.timeout(), sending, "timed out sending " + request);
    }

    private void require(boolean condition, String rule, String facts) {
        if (!altered.isEmpty()) {
            throw violation("CLI-14", phase + altered.get(0));
        } else if (!condition) {
            throw violation(rule, phase + facts);
        }
    }

    /** Sends all requests, and then reads their responses. */
    private void exchange(String rule, TransportClient client, List<Request> batch) {
        node.delayLanes(random);
        batch.forEach(request -> send(client, request));
        receive(rule, client, batch);
    }

    private void receive(String rule, TransportClient client, List<Request> batch) {
        for (Request request : batch) {
            String problem;
            try {
                String response = waits.read(client);
                problem = request.isPut || request.value.equals(response)
                        ? ""
                        : "a wrong response of " + response.length() + " bytes";
            } catch (Exception | AssertionError failure) {
                problem = failure.toString();
            }
            long arrived =
                    batch.stream().filter(each -> each.arrivals.get() > 0).count();
            require(
                    problem.isEmpty() && request.arrivals.get() > 0,
                    rule,
                    arrived + " of " + batch.size() + " requests reached the service; " + request + " got "
                            + (problem.isEmpty() ? "a response before it arrived" : problem));
        }
    }

    void splitAndStall() throws IOException {
        relay.scramble();
        phase = "requests worked until the relay split their bytes: ";
        TransportClient client = connect();
        for (int i = 0; i < 120; i++) {
            exchange("CLI-14", client, List.of(draw(i % 2 == 0, LARGE)));
        }
        // More than a transport has event loops, on which it might wait for the rest of a request.
        phase = "while other clients had sent only a part of a request: ";
        int count = Math.min(2 * Runtime.getRuntime().availableProcessors() + 1, 33);
        List<TransportClient> stalled = new ArrayList<>();
        while (stalled.size() < count) {
            stalled.add(connect());
            exchange("CLI-14", stalled.get(stalled.size() - 1), List.of(draw(true, 16)));
        }
        relay.stall(Direction.TO_SERVER, 3 + random.nextInt(8), count);
        List<Request> held = stalled.stream().map(each -> draw(true, 100)).toList();
        for (int i = 0; i < count; i++) {
            send(stalled.get(i), held.get(i));
        }
        waits.until(
                () -> relay.count(Event.STALLED) >= count || held.stream().anyMatch(each -> each.arrivals.get() > 0),
                "the relay to stall");
        exchange("CLI-4", contract.connectAndKeep(URI.create(url)), List.of(draw(true, 16)));
        relay.heal();
        phase = "after a pause in the middle of a request: ";
        for (int i = 0; i < count; i++) {
            receive("CLI-14", stalled.get(i), List.of(held.get(i)));
        }
    }

    /** Either the requests or the responses of a batch are small, because the client reads only after it has sent them all. */
    void pipeline() throws IOException {
        TransportClient client = connect();
        exchange("", client, List.of(draw(true, 16)));
        int connections = relay.count(Event.ACCEPTED);
        for (int round = 0; round < 12; round++) {
            boolean largePuts = round % 3 == 1;
            int lengthMax = round % 3 == 0 ? 16 : LARGE;
            List<Request> batch = Stream.generate(random::nextBoolean)
                    .limit(round == 0 ? 4 : 2 + random.nextInt(round % 3 == 0 ? 100 : 20))
                    .map(put -> draw(put, put == largePuts ? lengthMax : 16))
                    .toList();
            if (round == 6) {
                relay.scramble();
            }
            phase = "a client sent " + batch.size() + " requests before it read a response: ";
            node.delayLanes(random);
            batch.forEach(request -> send(client, request));
            if (round == 0) {
                Await.holdsSoon(() -> batch.stream().allMatch(request -> request.arrivals.get() > 0));
                assumeTrue(
                        relay.count(Event.ACCEPTED) == connections,
                        "not applicable: the client opens a connection for each pending request");
            }
            receive(round < 6 ? "CLI-15" : "", client, batch);
        }
    }

    void cut() throws IOException {
        for (int round = 0; round < 24; round++) {
            TransportClient client = connect();
            exchange("", client, List.of(draw(true, 16)));
            boolean put = round % 3 > 0;
            Request request = draw(put, LARGE);
            int bytes = random.nextInt(request.value.length() + 16);
            Direction direction = put ? Direction.TO_SERVER : Direction.TO_CLIENT;
            phase = "a connection was cut after " + bytes + " bytes " + direction + ": ";
            int cuts = relay.count(Event.CUT);
            relay.cut(direction, bytes, 1);
            CompletableFuture<Void> call = CompletableFuture.runAsync(
                    () -> {
                        send(client, request);
                        waits.read(client);
                    },
                    task -> new Thread(task).start());
            waits.until(() -> call.isDone() || relay.count(Event.CUT) > cuts, "the cut");
            relay.heal();
            client.close();
            waits.until(call::isDone, "the client to notice the cut");
        }
        relay.cutAll();
        phase = "after connections were cut: ";
        exchange("", connect(), List.of(draw(true, 16)));
        contract.closeClients();
        relay.cutAll();
        try {
            waits.until(() -> node.memory().taken() == 0, "the release of the client memory");
        } catch (AssertionError timeout) {
            require(
                    false,
                    "CLI-12",
                    node.memory().taken() + " bytes of client memory remain reserved without a client");
        }
    }
}
