package io.kvorum.benchmarks.interfaces;

import static io.kvorum.benchmarks.growth.Session.expect;

import com.google.common.base.Splitter;
import com.google.common.io.Closer;
import io.kvorum.benchmarks.load.LoadUser;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Times the commands of {@code kvorumctl} against Kvorum, and those of {@code etcdctl} against etcd. */
public final class CommandRows {
    static final String API = "kvorumctl";

    private interface Commands {
        void run(Store store, Tool ctl) throws Exception;
    }

    private static final String NAME = "temporary";

    private CommandRows() {}

    public static void measure(List<Product> products, Turns turns) throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            List<Store> stores = Store.start(products, closer);
            for (Store store : stores) {
                turns.warmUp(store.server());
                store.addUsers(false);
            }
            for (Size size : Size.values()) {
                for (Store store : stores) {
                    store.grow(turns.untimed(size));
                }
                turns.warm(API, size, stores, script(CommandRows::upkeep));
                turns.cold(API, size, stores, script(CommandRows::keys));
                turns.cold(API, size, stores, script(CommandRows::leases));
                turns.cold(API, size, stores.subList(0, 1), script(CommandRows::extensions));
            }
            // Their responses hardly grow with the store.
            for (Commands commands : List.<Commands>of(CommandRows::users, CommandRows::cluster)) {
                turns.cold(API, Size.SMALL, stores, script(commands));
            }
        }
    }

    static Tool ctl(Store store, Timer timer) {
        return new Tool(
                List.of(
                        store.product().ctl().toString(),
                        "--endpoints=" + Http.url(store.address()),
                        "--command-timeout=" + Store.TIMEOUT_SECONDS + "s"),
                store.server().directory(),
                timer);
    }

    private static Turns.Script<Store> script(Commands commands) {
        return (store, timer) -> commands.run(store, ctl(store, timer));
    }

    private static void upkeep(Store store, Tool ctl) throws Exception {
        store.fill(Data.STORED, ctl.timer().pick(100, 10_000), 0);
        ctl.run("compaction", "--physical", store.revision());
        ctl.run("defrag");
        ctl.run("endpoint hashkv");
    }

    private static void keys(Store store, Tool ctl) throws Exception {
        Timer input = ctl.timer();
        ctl.feed(Data.value(input.pick(100, 1_000_000)).toStringUtf8(), "put", "single");
        int read = input.pick(1, 100_000);
        String pairs = ctl.run("get", Data.key(Data.STORED, 0), Data.key(Data.STORED, read));
        expect("lines of get", 2L * read, pairs.lines().count());
        String puts = IntStream.range(0, input.pick(1, 100))
                .mapToObj(n -> "put " + Data.key("txn/", n) + " value\n")
                .collect(Collectors.joining());
        expect("result of txn", true, ctl.feed("\n" + puts + "\n\n", "txn").startsWith("SUCCESS"));

        int keys = input.pick(1, 10_000);
        long first = store.fill(Data.SCRATCH, keys, 0);
        String copies = "mirror/";
        ctl.runUntil(
                output -> store.client().count(copies) == keys,
                "make-mirror",
                "--prefix=" + Data.SCRATCH,
                "--dest-prefix=" + copies,
                Http.url(store.address()));
        store.client().deleteUnder(copies);
        expect(
                "deleted keys",
                "" + keys,
                ctl.run("del", "--prefix", Data.SCRATCH).strip());
        ctl.runUntil(Tool.prints("DELETE\n"), "watch", "--prefix", "--rev=" + first, Data.SCRATCH);
    }

    private static void leases(Store store, Tool ctl) throws Exception {
        String id = Splitter.on(' ')
                .splitToList(ctl.run("lease grant", Store.TTL_SECONDS))
                .get(1);
        store.fill(Data.SCRATCH, ctl.timer().pick(1, 10_000), Long.parseLong(id, 16));
        ctl.run("lease keep-alive", "--once", id);
        ctl.run("lease timetolive", "--keys", id);
        ctl.run("lease list");
        ctl.run("lease revoke", id);
    }

    /** The commands that {@code etcdctl} lacks. */
    private static void extensions(Store store, Tool ctl) throws Exception {
        ctl.run("du");
        ctl.run("top", "--once");
        int keys = ctl.timer().pick(1, 10_000);
        String prefix = "undelete-" + store.newId() + "/";
        store.fill(prefix, keys, 0);
        // The store has been compacted, so the command does not choose the revision itself.
        long revision = store.revision();
        store.client().deleteUnder(prefix);
        ctl.run("undelete", "--yes", "--revision=" + revision, prefix);
        expect("restored keys", (long) keys, store.client().count(prefix));
    }

    private static void users(Store store, Tool ctl) throws Exception {
        ctl.run("role add", NAME);
        ctl.run("role grant-permission", NAME, "read", "key");
        ctl.run("role get", NAME);
        ctl.run("role list");
        ctl.run("user add", NAME + ":first");
        ctl.feed("second\n", "user passwd", "--interactive=false", NAME);
        ctl.run("user grant-role", NAME, NAME);
        ctl.run("user get", NAME);
        ctl.run("user list");
        ctl.run("user revoke-role", NAME, NAME);
        ctl.run("user delete", NAME);
        ctl.run("role revoke-permission", NAME, "key");
        ctl.run("role delete", NAME);
        ctl.run("auth status");
        ctl.run("auth enable");
        ctl.run("auth disable", "--user=" + Store.ROOT + ":" + LoadUser.PASSWORD);
    }

    private static void cluster(Store store, Tool ctl) throws Exception {
        for (String command :
                List.of("version", "endpoint health", "endpoint status", "alarm list", "alarm disarm", "member list")) {
            ctl.run(command);
        }
        ctl.run("downgrade validate", "3.6");
        ctl.run("lock", "lock", "true");
        ctl.runUntil(Tool.prints("proposal\n"), "elect", "election-" + store.newId(), "proposal");
        try (ServerSocket port = store.reservePeerPort()) {
            String urls = "--peer-urls=" + Joiner.url(port);
            String id = Splitter.on(' ')
                    .omitEmptyStrings()
                    .splitToList(ctl.run("member add", "learner", "--learner", urls))
                    .get(1);
            ctl.run("member update", id, urls);
            ctl.run("member remove", id);
        }
        try (Joiner joiner = new Joiner(store)) {
            joiner.catchUp();
            joiner.promote(() -> ctl.run("member promote", Long.toHexString(joiner.id())));
            ctl.run("move-leader", Long.toHexString(joiner.id()));
        }
    }
}
