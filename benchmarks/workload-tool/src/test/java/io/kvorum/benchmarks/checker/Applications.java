package io.kvorum.benchmarks.checker;

import static io.kvorum.benchmarks.recorder.Proxied.call;
import static io.kvorum.benchmarks.recorder.Proxied.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.recorder.Proxied;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Records applications with users, locks, elections, expiring leases and watches, on a server that has a history. */
final class Applications {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String USER = "alice";
    private static final String ELECTION = "v3electionpb.Election/";
    private static final String ALL = "key: 'app/' range_end: 'app0' ";
    private static final int WORKERS = 3;
    private static final int INCREMENTS = 4;

    private final Endpoint client;
    private final Endpoint direct;

    private Applications(Proxied proxied) {
        client = proxied.client;
        direct = proxied.direct;
    }

    static void record(String url, Path file) throws Exception {
        try (Endpoint server = Proxied.connect(url)) {
            createHistory(server);
        }
        try (Proxied proxied = new Proxied(url, file)) {
            new Applications(proxied).run();
            assertThat(proxied.recorder.finish()).isEqualTo(Completeness.COMPLETE);
        }
    }

    /** Its revisions and versions are larger than those of a target that loads only the latest values. */
    static void createHistory(Endpoint server) {
        call(server, Methods.LEASE_GRANT, "ID: 77 TTL: 600");
        for (int i = 0; i < 5; i++) {
            call(server, Methods.PUT, "key: 'app/counter' value: '0'");
            call(server, Methods.PUT, "key: 'app/old' value: '" + i + "' lease: 77");
        }
        call(server, Methods.AUTH + "RoleAdd", "name: 'app'");
        call(server, Methods.AUTH + "RoleGrantPermission", "name: 'app' perm { permType: READWRITE " + ALL + "}");
        call(server, Methods.AUTH + "RoleAdd", "name: 'root'");
        addUser(server, "root", "root");
        addUser(server, USER, "app");
        call(server, Methods.AUTH + "AuthEnable", "");
    }

    private static void addUser(Endpoint server, String name, String role) {
        call(server, Methods.AUTH + "UserAdd", "name: '" + name + "'");
        call(server, Methods.AUTH + "UserGrantRole", "user: '" + name + "' role: '" + role + "'");
    }

    private Message send(String method, String text) {
        return call(client, USER, method, text);
    }

    private void fails(String method, String text, String error) {
        assertThatThrownBy(() -> send(method, text)).hasMessageContaining(error);
    }

    private Exchange open(String method, String text) {
        return new Exchange(client, USER, method, request(method, text));
    }

    private long grant(int seconds) {
        return ((LeaseGrantResponse) send(Methods.LEASE_GRANT, "TTL: " + seconds)).getID();
    }

    private void run() throws Exception {
        try (Exchange watch = open(Methods.WATCH, "create_request { " + ALL + "prev_kv: true start_revision: 3 }")) {
            long keyless = grant(1);
            long session = openSession();
            send(Methods.LEASE_KEEP_ALIVE, "ID: " + session);
            countUnderLock();
            elect();
            awaitEvent(watch, "app/session/b", Event.EventType.DELETE);
            send(Methods.LEASE_KEEP_ALIVE, "ID: " + session);
            send(Methods.LEASE_TIME_TO_LIVE, "ID: " + keyless);
            fails(Methods.PUT, "key: 'app/late' lease: " + session, "lease not found");
            useStartingState();
            bypassProxy();
            send(Methods.PUT, "key: 'app/end'");
            awaitEvent(watch, "app/end", Event.EventType.PUT);
        }
        compact();
        manageUsers();
    }

    /** Returns a short lease with two keys. On a busy machine, a lease can expire before its keys are written. */
    private long openSession() {
        while (true) {
            long lease = grant(1);
            String put = "success { request_put { key: 'app/session/%s' lease: " + lease + " } } ";
            try {
                send(Methods.TXN, put.replace("%s", "b") + put.replace("%s", "a"));
                return lease;
            } catch (StatusRuntimeException expired) {
                assertThat(expired).hasMessageContaining("lease not found");
            }
        }
    }

    private static void awaitEvent(Exchange watch, String key, Event.EventType type) {
        List<Event> events;
        do {
            events = next(watch).getEventsList();
        } while (events.stream()
                .noneMatch(event -> event.getType() == type
                        && event.getKv().getKey().toStringUtf8().equals(key)));
    }

    private static WatchResponse next(Exchange watch) {
        return (WatchResponse) Objects.requireNonNull(watch.next(TIMEOUT));
    }

    private void countUnderLock() throws Exception {
        Callable<Message> worker = () -> {
            long lease = grant(600);
            for (int i = 0; i < INCREMENTS; i++) {
                var lock = (LockResponse) send("v3lockpb.Lock/Lock", "name: 'app/lock' lease: " + lease);
                KeyValue counter = ((RangeResponse) send(Methods.RANGE, "key: 'app/counter'")).getKvs(0);
                var txn = (TxnResponse) send(
                        Methods.TXN,
                        "compare { key: 'app/counter' target: MOD mod_revision: " + counter.getModRevision()
                                + " } compare { key: 'app/counter' target: VERSION version: " + counter.getVersion()
                                + " } success { request_put { key: 'app/counter' prev_kv: true value: '" + i + "' } }");
                assertThat(txn.getSucceeded()).isTrue();
                send("v3lockpb.Lock/Unlock", "key: '" + lock.getKey().toStringUtf8() + "'");
            }
            return send(Methods.LEASE_REVOKE, "ID: " + lease);
        };
        ExecutorService workers = Executors.newFixedThreadPool(WORKERS);
        try {
            for (Future<Message> done : workers.invokeAll(Collections.nCopies(WORKERS, worker))) {
                done.get();
            }
        } finally {
            workers.shutdownNow();
        }
    }

    private void elect() {
        String campaign = "name: 'app/leader' value: 'candidate' lease: ";
        long successor = grant(600);
        var first = (CampaignResponse) send(ELECTION + "Campaign", campaign + grant(600));
        String leader = "leader { " + TextFormat.printer().printToString(first.getLeader()) + " }";
        try (Exchange observer = open(Methods.OBSERVE, "name: 'app/leader'");
                Exchange second = open(ELECTION + "Campaign", campaign + successor)) {
            assertThat(observer.next(TIMEOUT)).isNotNull();
            send(ELECTION + "Proclaim", leader + " value: 'elected'");
            assertThat(observer.next(TIMEOUT)).isNotNull();
            send(ELECTION + "Resign", leader);
            assertThat(second.next(TIMEOUT)).isNotNull();
            assertThat(observer.next(TIMEOUT)).isNotNull();
        }
        send(ELECTION + "Leader", "name: 'app/leader'");
        fails(ELECTION + "Proclaim", leader, "not leader");
        send(Methods.LEASE_REVOKE, "ID: " + successor);
    }

    /** The key was created at revision 3, and last changed at 11. */
    private void useStartingState() {
        for (String result : List.of("EQUAL", "LESS", "GREATER")) {
            for (String target : List.of(
                    "CREATE create_revision: 3",
                    "CREATE create_revision: 4",
                    "MOD mod_revision: 9",
                    "MOD mod_revision: 11",
                    "VERSION version: 2",
                    "VERSION version: 5")) {
                send(Methods.TXN, "compare { key: 'app/old' result: " + result + " target: " + target + " }");
            }
        }
        send(Methods.RANGE, ALL + "min_create_revision: 3 max_mod_revision: 11");
        send(Methods.RANGE, ALL + "min_create_revision: 4 max_create_revision: 9223372036854775807");
        send(Methods.RANGE, ALL + "revision: 11");
        send(Methods.RANGE, ALL + "revision: 5");
        send(Methods.RANGE, ALL + "keys_only: true");
        send(Methods.LEASE_TIME_TO_LIVE, "ID: 77 keys: true");
        call(client, "etcdserverpb.Lease/LeaseLeases", "");
        send("etcdserverpb.KV/DeleteRange", "key: 'app/old' prev_kv: true");
        send(Methods.PUT, "key: 'app/old'");
        send(
                Methods.TXN,
                "compare { key: 'app/old' target: VERSION version: 1 } success { request_range { key: 'app/old' } }");
    }

    private void bypassProxy() {
        call(direct, Methods.LEASE_GRANT, "ID: 88 TTL: 600");
        for (String half : List.of("a", "b")) {
            call(
                    direct,
                    Methods.TXN,
                    IntStream.range(0, 100)
                            .mapToObj(i -> "success { request_put { key: 'app/many/" + half + i + "' } }")
                            .collect(Collectors.joining()));
        }
        send(Methods.RANGE_STREAM, ALL);
        call(
                direct,
                Methods.TXN,
                "success { request_put { key: 'app/direct' lease: 88 } } success { request_delete_range { key: 'app/many/' range_end: 'app/many0' } }");
    }

    private void compact() {
        call(client, Methods.COMPACT, "revision: 20");
        fails(Methods.RANGE, ALL + "revision: 19", "compacted");
        try (Exchange late = open(Methods.WATCH, "create_request { " + ALL + "start_revision: 19 }")) {
            assertThat(next(late).getCreated()).isTrue();
            assertThat(next(late).getCompactRevision()).isEqualTo(20);
        }
    }

    private void manageUsers() {
        fails(Methods.PUT, "key: 'other'", "permission denied");
        Message wrong = request(Methods.AUTHENTICATE, "name: 'alice' password: 'wrong-horse'");
        assertThatThrownBy(() -> client.call(Entry.ANONYMOUS, Methods.AUTHENTICATE, wrong))
                .hasMessageContaining("authentication failed");
        addUser(client, "bob", "app");
        call(client, Methods.AUTH + "UserChangePassword", "name: 'bob'");
        call(client, "bob", Methods.PUT, "key: 'app/bob'");
        call(client, Methods.AUTH + "UserRevokeRole", "name: 'alice' role: 'app'");
        fails(Methods.RANGE, ALL, "permission denied");
        call(client, Methods.AUTH + "UserList", "");
        call(client, "etcdserverpb.Maintenance/Status", "");
    }
}
