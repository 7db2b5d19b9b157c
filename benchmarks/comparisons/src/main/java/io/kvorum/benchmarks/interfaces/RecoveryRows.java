package io.kvorum.benchmarks.interfaces;

import static io.kvorum.benchmarks.growth.Session.expect;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kvorum.benchmarks.embedded.EmbeddedStart;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Times starts, backups, restores and the commands of {@code kvorumutl}, with a thousand and with a million keys. */
public final class RecoveryRows {
    static final String API = "recovery";
    static final String UTL = "kvorumutl";

    private RecoveryRows() {}

    public static void measure(List<Product> products, Turns turns) throws Exception {
        turns.warm(
                API,
                Size.SMALL,
                products,
                (product, timer) -> timer.get(
                                "first start until a put",
                                () -> product.server().start())
                        .close());
        turns.warm(
                API,
                Size.SMALL,
                products,
                (product, timer) -> embeddedStart(product, product.equals(products.get(0)), timer));
        for (Size size : Size.values()) {
            try (Closer closer = Closer.create()) {
                List<Store> stores = Store.start(products, closer);
                for (Store store : stores) {
                    store.fill(Data.STORED, keys(turns.untimed(size)), 0);
                }
                turns.cold(
                        CommandRows.API,
                        size,
                        stores,
                        (store, timer) -> CommandRows.ctl(store, timer).run("snapshot save", snapshot(store)));
                turns.cold(
                        CommandRows.API,
                        size,
                        stores,
                        (store, timer) -> listAll(store, store.equals(stores.get(0)), timer));
                turns.cold(API, size, stores, RecoveryRows::join);
                turns.cold(API, size, stores, RecoveryRows::restarts);
                for (Store store : stores) {
                    store.member().stop(false);
                }
                turns.cold(API, size, stores, RecoveryRows::restore);
                turns.cold(UTL, size, stores, RecoveryRows::sharedCommands);
                turns.cold(UTL, size, stores.subList(0, 1), (store, timer) -> ownCommands(store, stores.get(1), timer));
            }
            ArchiveRows.measure(products.get(0), size, turns);
        }
    }

    static int keys(Timer input) {
        return input.pick(1_000, 1_000_000);
    }

    /** A Java application that has no embedded member starts etcd as a process. */
    private static void embeddedStart(Product product, boolean embedded, Timer timer) throws Exception {
        String operation = "embedded start until a put";
        if (!embedded) {
            timer.get(operation, () -> product.server().start()).close();
            return;
        }
        try (MeasuredServer unused = product.server().create()) {
            List<String> java = List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"));
            new Tool(java, unused.directory(), timer.named(command -> operation))
                    .runUntil(
                            Tool.prints(EmbeddedStart.DONE),
                            EmbeddedStart.class.getName(),
                            unused.directory().resolve("data"));
        }
    }

    /** Without {@code du}, an operator would list the keys. */
    private static void listAll(Store store, boolean hasDu, Timer timer) throws Exception {
        Tool ctl = CommandRows.ctl(store, timer.named(command -> "du, beside a list of the keys"));
        if (hasDu) {
            ctl.run("du", Data.STORED);
        } else {
            ctl.run("get", "--prefix", "--keys-only", Data.STORED);
        }
    }

    private static void join(Store store, Timer timer) throws Exception {
        try (Joiner joiner = new Joiner(store)) {
            timer.run("a new member catches up", joiner::catchUp);
        }
    }

    private static void restarts(Store store, Timer timer) throws InterruptedException {
        timer.add("restart until a read", store.server().secondsToRestart(false));
        timer.add("restart after kill -9 until a read", store.server().secondsToRestart(true));
    }

    private static void restore(Store store, Timer timer) throws Exception {
        try (MeasuredServer restored = store.product().server().create()) {
            MeasuredMember member = restored.members().get(0);
            Stream<String> flags = Stream.of(
                            "--name", "--data-dir", "--initial-cluster", "--initial-advertise-peer-urls")
                    .map(flag -> flag + "=" + Joiner.flag(member, flag));
            Object[] arguments =
                    Stream.concat(Stream.of(snapshot(store)), flags).toArray();
            double cpuBefore = childrenCpuSeconds();
            timer.run("restore and start until a read", () -> {
                utl(store, timer).run("snapshot restore", arguments);
                restored.launch();
                restored.awaitRead(member);
            });
            timer.add(
                    "restore and start until a read, CPU time",
                    childrenCpuSeconds() - cpuBefore + ProcessUsage.cpuSeconds(restored.pids()));
            expect("restored keys", (long) keys(timer), member.address().call(60, client -> client.count(Data.STORED)));
        }
    }

    /** Of the processes that this program has started and that have exited. */
    private static double childrenCpuSeconds() {
        ProcessHandle self = ProcessHandle.current();
        return ProcessUsage.cpuSeconds(self.pid())
                - self.info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    private static void sharedCommands(Store store, Timer timer) throws Exception {
        Tool utl = utl(store, timer);
        utl.run("version");
        utl.run("snapshot status", snapshot(store));
        // etcdutl's hashkv opens its file for writing.
        utl.run("hashkv", Files.copy(snapshot(store), store.server().directory().resolve("copy.db"), REPLACE_EXISTING));
        utl.run("defrag", "--data-dir=" + dataDirectory(store));
    }

    private static void ownCommands(Store store, Store etcd, Timer timer) throws Exception {
        utl(store, timer).run("inspect", dataDirectory(store));
        create(store, timer, "salvage", dataDirectory(store), "--output");
        create(store, timer.named(command -> "migrate to etcd"), "migrate", dataDirectory(store), "--output");
        create(store, timer.named(command -> "migrate from etcd"), "migrate", dataDirectory(etcd), "--output");
    }

    /** Runs a command that creates the directory which its last flag names, and deletes that directory. */
    static void create(Store store, Timer timer, String command, String... arguments) throws Exception {
        Path output = store.server().directory().resolve("created");
        utl(store, timer)
                .run(
                        command,
                        Stream.concat(Stream.of(arguments), Stream.of(output)).toArray());
        MoreFiles.deleteRecursively(output, RecursiveDeleteOption.ALLOW_INSECURE);
    }

    static Tool utl(Store store, Timer timer) {
        return new Tool(
                List.of(store.product().utl().toString()), store.server().directory(), timer);
    }

    private static String dataDirectory(Store store) {
        return Joiner.flag(store.member(), "--data-dir");
    }

    private static Path snapshot(Store store) {
        return store.server().directory().resolve("snapshot.db");
    }
}
