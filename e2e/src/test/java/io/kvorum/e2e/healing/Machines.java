package io.kvorum.e2e.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The machines {@code n0}, {@code n1} and so on, and the writes that their cluster has acknowledged. */
final class Machines implements AutoCloseable {

    private static final int CALL_SECONDS = 3;

    private final List<Machine> all;
    private final List<String> acknowledged = new ArrayList<>();
    private int writes;

    Machines(Path directory, int count, String scheme) {
        all = IntStream.range(0, count)
                .mapToObj(number -> new Machine(directory, "n" + number, scheme))
                .toList();
    }

    List<Machine> all() {
        return all;
    }

    Machine get(int number) {
        return all.get(number);
    }

    /** The first machines are the founders. */
    String initialCluster(int founders) {
        return "--initial-cluster="
                + all.stream()
                        .limit(founders)
                        .map(machine -> machine.name() + "=" + machine.peerUrl())
                        .collect(Collectors.joining(","));
    }

    String joinAll() {
        return "--join=" + all.stream().map(Machine::peerUrl).collect(Collectors.joining(","));
    }

    /** Starts all machines with these flags, and writes a key once they serve. */
    void start(List<String> flags) {
        all.forEach(machine -> machine.start(flags));
        all.forEach(Machine::awaitServing);
        write(get(0));
    }

    void killAll() {
        all.forEach(Machine::kill);
    }

    /** Retries until a write is acknowledged. */
    void write(Machine through) {
        Await.until(Machine.LIMIT, () -> "a write through " + through.name() + logs(), () -> tryWrite(through));
    }

    boolean tryWrite(Machine through) {
        String key = "key-" + ++writes;
        Optional<?> response = attempt(
                through,
                client -> client.kv()
                        .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                        .put(PutRequest.newBuilder()
                                .setKey(GrpcClient.bytes(key))
                                .build()));
        response.ifPresent(ignored -> acknowledged.add(key));
        return response.isPresent();
    }

    /** Waits until these machines are the voters of one cluster, and checks that each has every acknowledged write. */
    void assertOneCluster(List<Machine> machines) {
        List<String> names = machines.stream().map(Machine::name).toList();
        for (Machine machine : machines) {
            Await.until(
                    Machine.LIMIT,
                    () -> machine.name() + " in a cluster of " + names + logs(),
                    () -> voters(machine).equals(Optional.of(names)));
        }
        machines.forEach(this::write);
        for (Machine machine : machines) {
            assertThat(Await.answer(Machine.LIMIT, () -> "a read" + logs(), () -> keys(machine)))
                    .as("keys of %s%s", machine.name(), logs())
                    .containsAll(acknowledged);
        }
    }

    private static Optional<List<String>> voters(Machine asked) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        return attempt(
                        asked,
                        client -> client.cluster()
                                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                                .memberList(request)
                                .getMembersList())
                .filter(members -> members.stream().noneMatch(Member::getIsLearner))
                .map(members -> members.stream().map(Member::getName).sorted().toList());
    }

    private static Optional<List<String>> keys(Machine asked) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(GrpcClient.bytes("key-"))
                .setRangeEnd(GrpcClient.bytes("key."))
                .build();
        return attempt(
                        asked,
                        client -> client.kv()
                                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                                .range(request))
                .map(response -> response.getKvsList().stream()
                        .map(row -> row.getKey().toStringUtf8())
                        .toList());
    }

    private static <T> Optional<T> attempt(Machine machine, Function<GrpcClient, T> request) {
        try {
            return Optional.of(machine.call(request));
        } catch (StatusRuntimeException unavailable) {
            return Optional.empty();
        }
    }

    String logs() {
        return all.stream()
                .map(machine -> "\n--- " + machine.name() + "\n" + machine.log())
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        all.forEach(Machine::close);
    }
}
