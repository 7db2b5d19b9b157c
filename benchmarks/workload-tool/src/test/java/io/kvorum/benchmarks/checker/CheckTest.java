package io.kvorum.benchmarks.checker;

import static io.kvorum.benchmarks.recorder.Proxied.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.recorder.Proxied;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import io.kvorum.benchmarks.recording.RecordingWriter;
import io.kvorum.benchmarks.replay.ScriptedRecording;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.workload.WorkloadCommand;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CheckTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private static Path directory;

    /** Revisions 2 to 4 write the keys a and b, under a watch. Then a range counts them. */
    private static Path small;

    private final StringWriter printed = new StringWriter();

    private static Kvorum member() {
        return Kvorum.embedded().inMemory().port(0).setting("bcrypt-cost", "4").start();
    }

    @BeforeAll
    static void recordSmall() throws Exception {
        small = directory.resolve("small");
        try (Kvorum member = member();
                Proxied proxied = new Proxied(member.clientEndpoint(), small)) {
            Message create = Proxied.request(Methods.WATCH, "create_request { key: 'a' range_end: 'z' prev_kv: true }");
            try (Exchange watch = new Exchange(proxied.client, Entry.ANONYMOUS, Methods.WATCH, create)) {
                assertThat(watch.next(TIMEOUT)).isNotNull();
                for (String puts : List.of(
                        "key: 'a' value: 'first'",
                        "key: 'a' value: 'second' } } success { request_put { key: 'b'",
                        "key: 'b' prev_kv: true")) {
                    call(proxied.client, Methods.TXN, "success { request_put { " + puts + " } }");
                    assertThat(watch.next(TIMEOUT)).isNotNull();
                }
            }
            call(proxied.client, Methods.RANGE, "key: 'a' range_end: 'z' limit: 1");
            assertThat(proxied.recorder.finish()).isEqualTo(Completeness.COMPLETE);
        }
    }

    private int check(Path file, int port, Duration timeout, UnaryOperator<Message> fault) throws Exception {
        printed.getBuffer().setLength(0);
        try (Endpoint target = new Endpoint(new LoadConnections(
                        List.of(new ClientAddress(port, false, Optional.empty())), 1, new FaultyServer(fault)));
                RecordingReader reader = RecordingReader.open(file)) {
            return CheckCommand.check(reader, target, timeout, false, new PrintWriter(printed));
        }
    }

    private int check(Path file, Duration timeout, UnaryOperator<Message> fault) throws Exception {
        try (Kvorum member = member()) {
            return check(file, URI.create(member.clientEndpoint()).getPort(), timeout, fault);
        }
    }

    private void assertApplicationsEqual(int status) {
        assertThat(status).as(printed.toString()).isEqualTo(CheckCommand.EQUAL);
        Matcher counts = Pattern.compile("Compared: (\\d+) revisions, (\\d+) responses, (\\d+) watch events")
                .matcher(printed.toString());
        assertThat(counts.find()).isTrue();
        assertThat(Integer.parseInt(counts.group(1))).isEqualTo(50);
        assertThat(Integer.parseInt(counts.group(2))).as(printed.toString()).isGreaterThan(95);
        assertThat(Integer.parseInt(counts.group(3))).isGreaterThan(445);
        assertThat(printed.toString())
                .contains("1 calls at revisions before the starting state")
                .doesNotContain("Lock and Campaign");
    }

    @Test
    void applicationsOnKvorumCheckAsEqualAndLeaveNoSecrets() throws Exception {
        Path file = directory.resolve("applications");
        try (Kvorum member = member()) {
            Applications.record(member.clientEndpoint(), file);
        }
        assertApplicationsEqual(check(file, TIMEOUT, UnaryOperator.identity()));
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .contains("alice")
                .doesNotContain("horse");

        assertThat(check(
                        file,
                        TIMEOUT,
                        part -> part instanceof LockResponse lock
                                ? lock.toBuilder().clearKey().build()
                                : part))
                .isEqualTo(CheckCommand.DIFFERENT);
        assertThat(printed.toString()).contains("Lock/Lock by user alice", "field:    response.key");
    }

    @Test
    void applicationsOnEtcdCheckAsEqualOnEtcdAndOnKvorum() throws Exception {
        String etcd = System.getProperty("kvorum.etcd37", "");
        assumeTrue(!etcd.isEmpty(), "needs -Dkvorum.etcd37");
        ServerCommand command =
                new ServerCommand("etcd", 1, ServerCommand.memberWords(List.of(etcd), "--bcrypt-cost=4"), directory);
        Path file = directory.resolve("applications-on-etcd");
        try (MeasuredServer server = command.create()) {
            Applications.record("http://127.0.0.1:" + launch(server), file);
        }
        try (MeasuredServer server = command.create()) {
            assertApplicationsEqual(check(file, launch(server), TIMEOUT, UnaryOperator.identity()));
        }
        assertApplicationsEqual(check(file, TIMEOUT, UnaryOperator.identity()));
    }

    /**
     * {@code benchmarks/workload record} of commit 8c42c893 wrote this file, with {@link Applications} as the clients. It must never
     * change. The expected lines are those that {@code check} of that commit printed.
     */
    @Test
    @Tag("slow")
    void aRecordingOfAnEarlierReleaseGetsTheSameVerdict() throws Exception {
        Path file = Path.of("src/test/resources/io/kvorum/benchmarks/recording/8c42c893.recording");
        assertThat(check(file, TIMEOUT, UnaryOperator.identity()))
                .as(printed::toString)
                .isEqualTo(CheckCommand.EQUAL);
        assertThat(printed.toString().lines())
                .contains(
                        "Compared: 50 revisions, 115 responses, 452 watch events",
                        "Bypassed the proxy: 3 writes",
                        "EQUAL");
    }

    /** Starts a server without writing to it, and returns its port. */
    private static int launch(MeasuredServer server) {
        server.launch();
        server.awaitRead(server.members().get(0));
        return server.members().get(0).address().port();
    }

    /** A client's write can reach a restored server before the recorder notices the restore. */
    @Test
    void aRevisionThatIsUsedTwiceEndsTheCheckWithoutADifference() throws Exception {
        Path file = ScriptedRecording.write(directory.resolve("restored"), """
                start
                1 Put key:'a'
                1 < header{revision:101}
                change header{revision:101} events{kv{key:'a' create_revision:101 mod_revision:101 version:1}}
                2 Put key:'b'
                2 < header{revision:101}
                """, Completeness.COMPLETE);
        assertThat(check(file, TIMEOUT, UnaryOperator.identity())).isEqualTo(CheckCommand.INCOMPLETE);
        assertThat(printed.toString()).contains("Compared: 1 revisions, 1 responses", "revision went backwards");
    }

    @Test
    void aWrongCountIsFound() throws Exception {
        int status = check(
                small,
                TIMEOUT,
                part -> part instanceof RangeResponse range && range.getMore()
                        ? range.toBuilder().setCount(1).build()
                        : part);
        assertThat(status).isEqualTo(CheckCommand.DIFFERENT);
        assertThat(printed.toString()).isEqualToNormalizingNewlines("""
                Compared: 3 revisions, 5 responses, 4 watch events
                Bypassed the proxy: 0 writes
                DIFFERENT at revision 4 of the recording
                  in:       KV/Range {key: "a", range_end: "z", limit: 1}
                  field:    response.count
                  recorded: 2
                  target:   1
                """);
    }

    @Test
    void aDroppedWatchEventIsFound() throws Exception {
        int status = check(
                small,
                TIMEOUT,
                part -> part instanceof WatchResponse watch
                                && watch.getEventsCount() == 2
                                && watch.getEvents(0).hasPrevKv()
                        ? watch.toBuilder().removeEvents(0).build()
                        : part);
        assertThat(status).isEqualTo(CheckCommand.DIFFERENT);
        assertThat(printed.toString())
                .contains(
                        "at revision 3",
                        "in:       Watch/Watch",
                        "recorded: {kv: {key: \"a\"",
                        "target:   {kv: {key: \"b\"");
    }

    @Test
    void anEventThatNeverArrivesIsFound() throws Exception {
        int status = check(
                small,
                Duration.ofMillis(50),
                part -> part instanceof WatchResponse watch
                        ? watch.toBuilder().clearEvents().build()
                        : part);
        assertThat(status).isEqualTo(CheckCommand.DIFFERENT);
        assertThat(printed.toString()).contains("target:   nothing within");
    }

    @Test
    void aWrongPreviousValueIsFoundInAnEventAndInAResponse() throws Exception {
        ByteString stale = ByteString.copyFromUtf8("stale");
        int status = check(
                small,
                TIMEOUT,
                part -> part instanceof Event event && event.hasPrevKv()
                        ? event.toBuilder()
                                .setPrevKv(event.getPrevKv().toBuilder().setValue(stale))
                                .build()
                        : part);
        assertThat(status).isEqualTo(CheckCommand.DIFFERENT);
        assertThat(printed.toString())
                .contains("at revision 3", "event.prev_kv(\"a\").value", "recorded: \"first\"", "target:   \"stale\"");

        status = check(
                small,
                TIMEOUT,
                part -> part instanceof PutResponse put && put.hasPrevKv()
                        ? put.toBuilder()
                                .setPrevKv(put.getPrevKv().toBuilder().setValue(stale))
                                .build()
                        : part);
        assertThat(status).isEqualTo(CheckCommand.DIFFERENT);
        assertThat(printed.toString())
                .contains("at revision 4", "response.responses[0].response_put.prev_kv(\"b\").value");
    }

    @Test
    void aRepeatedLastEventIsFound() throws Exception {
        for (boolean recordedWatch : List.of(true, false)) {
            int status = check(
                    small,
                    TIMEOUT,
                    part -> part instanceof WatchResponse watch
                                    && watch.getEventsCount() == 1
                                    && watch.getEvents(0).getKv().getModRevision() == 4
                                    && watch.getEvents(0).hasPrevKv() == recordedWatch
                            ? watch.toBuilder().addEvents(watch.getEvents(0)).build()
                            : part);
            assertThat(status).as(printed::toString).isEqualTo(CheckCommand.DIFFERENT);
            assertThat(printed.toString()).contains("recorded: none", "target:   {kv: {key: \"b\"");
        }
    }

    @Test
    void anEventAfterTheLastRecordedOneMustBeOneThatTheWatchWasDue() throws Exception {
        Path file = ScriptedRecording.write(directory.resolve("unread"), """
                start
                1 Watch create_request{key:'a' watch_id:7}
                1 < header{revision:100} watch_id:7 created:true
                change header{revision:101} events{kv{key:'a' create_revision:101 mod_revision:101 version:1}} \
                events{kv{key:'b' create_revision:101 mod_revision:101 version:1}}
                """, Completeness.COMPLETE);
        assertThat(check(file, TIMEOUT, UnaryOperator.identity())).isEqualTo(CheckCommand.EQUAL);

        int status = check(file, TIMEOUT, part -> {
            if (part instanceof WatchResponse watch && watch.getWatchId() == 7 && watch.getEventsCount() > 0) {
                WatchResponse.Builder outsideTheRange = watch.toBuilder();
                outsideTheRange.getEventsBuilder(0).getKvBuilder().setKey(ByteString.copyFromUtf8("b"));
                return outsideTheRange.build();
            }
            return part;
        });
        assertThat(status).as(printed::toString).isEqualTo(CheckCommand.DIFFERENT);
    }

    @Test
    void aRecordingWhoseClientsBypassedTheProxyIsIncomplete() throws Exception {
        Path file = copy("bypassed", Completeness.COMPLETE, entry -> entry instanceof Entry.Open);
        assertThat(check(file, TIMEOUT, UnaryOperator.identity())).isEqualTo(CheckCommand.INCOMPLETE);
        assertThat(printed.toString()).contains("Bypassed the proxy: 3 writes", "JSON gateway");
    }

    @Test
    void aPermissionThatIsChangedOutsideTheProxyIsNoDifference() throws Exception {
        Path file = directory.resolve("granted");
        try (Kvorum member = member()) {
            try (Endpoint server = Proxied.connect(member.clientEndpoint())) {
                Applications.createHistory(server);
            }
            try (Proxied proxied = new Proxied(member.clientEndpoint(), file)) {
                String grant = "name: 'app' perm { permType: READWRITE key: 'x' range_end: 'y' }";
                call(proxied.direct, Methods.AUTH + "RoleGrantPermission", grant);
                call(proxied.client, "alice", Methods.PUT, "key: 'x'");
                call(proxied.client, "alice", "v3lockpb.Lock/Lock", "name: 'x' lease: 77");
                call(proxied.direct, Methods.AUTH + "RoleRevokePermission", "role: 'app' key: 'x' range_end: 'y'");
                proxied.recorder.finish();
            }
        }
        assertThat(check(file, TIMEOUT, UnaryOperator.identity()))
                .as(printed::toString)
                .isEqualTo(CheckCommand.INCOMPLETE);
        assertThat(printed.toString()).contains("2 revisions, 2 responses", "users or roles were changed outside");
    }

    @Test
    void aCheckThatKeepsGoingSummarisesTheDifferencesByKind() throws Exception {
        Path file = ScriptedRecording.write(directory.resolve("differences"), """
                start
                1 Range key:'a'
                1 < header{revision:100} count:5
                2 Watch create_request{key:'a'}
                2 < header{revision:100} created:true
                3 Txn compare{key:'a' version:9} success{request_put{key:'a'}}
                3 < header{revision:101} succeeded:true responses{response_put{header{revision:101}}}
                change header{revision:101} events{kv{key:'a' create_revision:101 mod_revision:101 version:1}}
                2 < events{kv{key:'a' value:'other' create_revision:101 mod_revision:101 version:1}}
                4 Range key:'b'
                4 < header{revision:101} count:6
                5 Range key:'a' count_only:true
                5 < header{revision:101} count:1
                6 Txn compare{key:'a' version:1} success{request_put{key:'c'}}
                6 < header{revision:101}
                change header{revision:102} events{kv{key:'d' create_revision:102 mod_revision:102 version:1}}
                7 Range key:'never reached'
                7 < header{revision:102} count:7
                """, Completeness.COMPLETE);
        try (Kvorum member = member()) {
            assertThat(WorkloadCommand.commandLine()
                            .setOut(new PrintWriter(printed))
                            .execute(
                                    "check", file.toString(), "--keep-going", "--endpoints=" + member.clientEndpoint()))
                    .isEqualTo(CheckCommand.DIFFERENT);
        }
        assertThat(printed.toString().lines().filter(line -> !line.startsWith(" ")))
                .containsSubsequence(
                        "Compared: 1 revisions, 2 responses, 0 watch events",
                        "2 differences in KV/Range count, the first at revision 100:",
                        "2 differences in KV/Txn revision, the first at revision 101:",
                        "1 differences in Watch/Watch value, the first at revision 101:",
                        "DIFFERENT at revision 102 of the recording; the check cannot go on from there");
    }

    /** Copies the small recording without some entries. */
    private static Path copy(String name, Completeness completeness, Predicate<Entry> dropped) throws IOException {
        Path file = directory.resolve(name);
        try (RecordingReader reader = RecordingReader.open(small);
                RecordingWriter writer = RecordingWriter.create(file, reader.start())) {
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                if (!dropped.test(entry)) {
                    writer.append(entry);
                }
            }
            writer.finish(completeness);
        }
        return file;
    }

    @Test
    void aRecordingWithGapsIsNeverEqual() throws Exception {
        Map<Path, String> problems = Map.of(
                copy("overloaded", Completeness.OVERLOADED, entry -> false), "could not keep up",
                copy(
                                "gap",
                                Completeness.COMPLETE,
                                entry -> entry instanceof Entry.Change change && change.revision() == 3),
                        "lacks revision 3",
                copy("empty", Completeness.COMPLETE, entry -> !(entry instanceof Entry.StateEnd)),
                        "no responses or revisions");
        for (var problem : problems.entrySet()) {
            assertThat(check(problem.getKey(), TIMEOUT, UnaryOperator.identity()))
                    .isEqualTo(CheckCommand.INCOMPLETE);
            assertThat(printed.toString()).contains("INCOMPLETE", problem.getValue());
        }
    }

    @Test
    void theCommandChecksAnEmptyTargetAndThenRefusesIt() {
        PrintWriter out = new PrintWriter(printed);
        try (Kvorum member = member()) {
            String[] arguments = {"check", small.toString(), "--endpoints=" + member.clientEndpoint()};
            assertThat(WorkloadCommand.commandLine().setOut(out).execute(arguments))
                    .isZero();
            assertThat(WorkloadCommand.commandLine().setErr(out).execute(arguments))
                    .isEqualTo(3);
            assertThat(WorkloadCommand.commandLine().setErr(out).execute("check", "--unknown"))
                    .isEqualTo(3);
            assertThat(printed.toString()).contains("EQUAL", "the target holds data (keys: 2)");
        }
    }

    @Test
    void historyThatTheTargetAlreadyHadIsNotCompacted() throws Exception {
        Path file = ScriptedRecording.write(directory.resolve("compaction"), """
                start
                change header{revision:101} events{kv{key:'a' create_revision:101 mod_revision:101 version:1}}
                1 Compact revision:101
                1 < header{revision:101}
                2 Range key:'b'
                2 < header{revision:101}
                """, Completeness.COMPLETE);
        for (String command : List.of("check", "replay")) {
            printed.getBuffer().setLength(0);
            try (Kvorum member = member();
                    Endpoint queue = Proxied.connect(member.clientEndpoint())) {
                call(queue, Methods.PUT, "key: 'job'");
                call(queue, "etcdserverpb.KV/DeleteRange", "key: 'job'");
                assertThat(WorkloadCommand.commandLine()
                                .setOut(new PrintWriter(printed))
                                .execute(command, file.toString(), "--endpoints=" + member.clientEndpoint()))
                        .isZero();
                RangeResponse past = (RangeResponse) call(queue, Methods.RANGE, "key: 'job' revision: 2");
                assertThat(past.getCount()).isOne();
                assertThat(printed.toString()).contains("compactions, because the target has earlier history");
            }
        }
    }

    /** Makes a correct server look like one with a bug, by changing the messages within its responses. */
    private record FaultyServer(UnaryOperator<Message> fault) implements ClientInterceptor {
        private Object inject(Object value) {
            if (value instanceof Message message) {
                Message.Builder changed = message.toBuilder();
                message.getAllFields().forEach((field, inner) -> changed.setField(field, inject(inner)));
                return fault.apply(changed.build());
            }
            return value instanceof List<?> list
                    ? list.stream().map(this::inject).toList()
                    : value;
        }

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    super.start(
                            new SimpleForwardingClientCallListener<>(listener) {
                                @Override
                                public void onMessage(R bytes) {
                                    Message response = Methods.response(
                                            method.getFullMethodName(), ByteString.copyFrom((byte[]) bytes));
                                    super.onMessage(method.parseResponse(((Message) inject(response))
                                            .toByteString()
                                            .newInput()));
                                }
                            },
                            headers);
                }
            };
        }
    }
}
