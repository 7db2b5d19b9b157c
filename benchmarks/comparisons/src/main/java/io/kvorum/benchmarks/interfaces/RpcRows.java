package io.kvorum.benchmarks.interfaces;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.Closer;
import io.kvorum.benchmarks.load.LoadUser;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Times each RPC from one client, over gRPC and through the JSON gateway. */
public final class RpcRows {
    private interface Calls {
        void run(Store store, Caller caller) throws Exception;
    }

    private record Script(String user, Calls calls) {}

    /** The first one compacts, so both sides hash and send the same data, however many writes they got before. */
    private static final List<Script> SCRIPTS = List.of(
            new Script(Store.ROOT, AdminCalls::upkeep),
            new Script(LoadUser.NAME, KeyCalls::reads),
            new Script(LoadUser.NAME, KeyCalls::writes),
            new Script(LoadUser.NAME, KeyCalls::deletions),
            new Script(LoadUser.NAME, KeyCalls::leases),
            new Script(LoadUser.NAME, KeyCalls::locks),
            new Script(Store.ROOT, AdminCalls::status),
            new Script(Store.ROOT, AdminCalls::roles),
            new Script(Store.ROOT, AdminCalls::passwords));

    private static final Map<String, Function<Store, Wire>> PROTOCOLS = ImmutableMap.of(
            "gRPC", store -> new GrpcWire(store.channel()), "JSON", store -> new JsonWire(store.http()));

    private RpcRows() {}

    /** If the members use TLS, authentication is enabled too. */
    public static void measure(List<Product> products, Turns turns) throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            List<Store> stores = Store.start(products, closer);
            boolean secure = stores.get(0).address().tls();
            // First, because a new member of etcd that needs a snapshot can take seven seconds to become ready.
            if (!secure) {
                run(List.of(new Script(Store.ROOT, AdminCalls::voters)), Size.SMALL, stores, turns);
            }
            for (Store store : stores) {
                turns.warmUp(store.server());
                store.addUsers(secure);
            }
            for (Size size : Size.values()) {
                for (Store store : stores) {
                    store.grow(turns.untimed(size));
                }
                run(SCRIPTS, size, stores, turns);
            }
            run(List.of(new Script(Store.ROOT, AdminCalls::learners)), Size.SMALL, stores, turns);
        }
    }

    /** Times only the calls that read or write the disk, over gRPC. */
    public static void measureKeys(String api, List<Product> products, Turns turns)
            throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            List<Store> stores = Store.start(products, closer);
            for (Store store : stores) {
                turns.warmUp(store.server());
            }
            for (Size size : Size.values()) {
                for (Store store : stores) {
                    store.fill(Data.STORED, turns.untimed(size).pick(1_000, 100_000), 0);
                }
                for (Calls calls :
                        List.<Calls>of(AdminCalls::upkeep, KeyCalls::reads, KeyCalls::writes, KeyCalls::deletions)) {
                    turns.warm(
                            api,
                            size,
                            stores,
                            (store, timer) -> calls.run(store, new Caller(new GrpcWire(store.channel()), "", timer)));
                }
            }
        }
    }

    private static void run(List<Script> scripts, Size size, List<Store> stores, Turns turns)
            throws InterruptedException {
        for (Map.Entry<String, Function<Store, Wire>> protocol : PROTOCOLS.entrySet()) {
            String api = protocol.getKey() + (stores.get(0).address().tls() ? Turns.SECURE : "");
            for (Script script : scripts) {
                turns.warm(
                        api,
                        size,
                        stores,
                        (store, timer) -> script.calls.run(
                                store, new Caller(protocol.getValue().apply(store), store.token(script.user), timer)));
            }
        }
    }
}
