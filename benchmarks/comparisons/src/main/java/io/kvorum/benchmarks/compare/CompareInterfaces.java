package io.kvorum.benchmarks.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import io.kvorum.benchmarks.interfaces.ClientRows;
import io.kvorum.benchmarks.interfaces.CommandRows;
import io.kvorum.benchmarks.interfaces.Product;
import io.kvorum.benchmarks.interfaces.RecoveryRows;
import io.kvorum.benchmarks.interfaces.RpcRows;
import io.kvorum.benchmarks.interfaces.Turns;
import io.kvorum.benchmarks.interfaces.V2Rows;
import io.kvorum.benchmarks.load.LibraryLogs;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The program behind {@code benchmarks/interfaces}. */
@Command(
        name = "interfaces",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Times every call and command beside etcd or jetcd, and prints one table, worst ratio first.")
final class CompareInterfaces implements Callable<Integer> {
    /** The parts of the table, each with servers of its own. */
    enum Group {
        RPCS,
        SECURED,
        ENCRYPTED,
        V2,
        CLIENT,
        COMMANDS,
        RECOVERY,
        GROWTH,
        LOAD,
        YOUNG,
        CLUSTER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** etcd would otherwise refuse to remove a member for five seconds after it has joined. */
    private static final String SETTINGS = "--strict-reconfig-check=false --snapshot-count=10000";

    @Option(names = "--kvorum", required = true, paramLabel = "FOLDER", description = "The bin folder of Kvorum.")
    private Path kvorumFolder = Path.of("");

    @Option(
            names = "--etcd",
            required = true,
            paramLabel = "FOLDER",
            description = "The folder with etcd 3.7's programs, which .ci/references/build creates.")
    private Path etcdFolder = Path.of("");

    @Option(
            names = "--etcd-v2",
            paramLabel = "PROGRAM",
            description = "An etcd up to 3.5, for the v2 API (default: ${DEFAULT-VALUE}, on the PATH).")
    private String etcdV2 = "etcd";

    @Option(names = "--only", split = ",", paramLabel = "GROUP", description = "Of: ${COMPLETION-CANDIDATES}.")
    private List<Group> groups = List.of(Group.values());

    @Option(names = "--rounds", description = "Turns of each side (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", description = "The shortest turn (default: ${DEFAULT-VALUE}).")
    private double seconds = 0.25;

    @Option(names = "--scale", description = "Multiplies large inputs and loads, for a trial run (default: 1).")
    private double scale = 1;

    @Option(names = "--directory", description = "Where the servers keep their data (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    private final PrintWriter out;
    private final PrintWriter progress;

    CompareInterfaces(PrintWriter out, PrintWriter progress) {
        this.out = out;
        this.progress = progress;
    }

    public static void main(String[] arguments) {
        LibraryLogs.disable();
        System.exit(new CompareInterfaces(
                        new PrintWriter(System.out, true, UTF_8), new PrintWriter(System.err, true, UTF_8))
                .execute(arguments));
    }

    int execute(String... arguments) {
        return new CommandLine(this)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setErr(progress)
                .execute(arguments);
    }

    /** Returns 1 if a measurement has failed, after all others have run. */
    @Override
    public Integer call() throws InterruptedException {
        if (rounds < 1 || !(scale > 0 && scale <= 1)) {
            throw new ParameterException(
                    new CommandLine(this), "--rounds must be positive, and --scale above 0 and at most 1");
        }
        Turns turns = new Turns(rounds, seconds, scale, progress);
        for (Group group : groups) {
            turns.attempt(group.toString(), () -> measure(group, turns));
        }
        out.println(turns.timings().table().markdown());
        out.println(turns.timings().summary().markdown());
        turns.failures().forEach(failure -> progress.println("failed: " + failure));
        return turns.failures().isEmpty() ? 0 : 1;
    }

    private void measure(Group group, Turns turns) throws Exception {
        Product kvorum = product("kvorum", kvorumFolder, kvorumFolder.resolve("kvorum"), "--prepare-after=0s");
        Product etcd = product("etcd", etcdFolder, etcdFolder.resolve("etcd"), "--log-level=error");
        List<Product> products = List.of(kvorum, etcd);
        List<Product> v2 = Stream.of(kvorum, product("etcd-v2", etcdFolder, Path.of(etcdV2), "--log-level=error"))
                .map(product -> product.withServer(server -> server.withArguments("--enable-v2")))
                .toList();
        LoadRows loads = new LoadRows(
                new EtcdBenchmark(etcdFolder.resolve("benchmark").toString(), LoadRows.KEYS, scale),
                turns,
                rounds,
                progress);
        switch (group) {
            case RPCS -> RpcRows.measure(products, turns);
            case SECURED -> {
                try (MutualTls tls = MutualTls.create(directory)) {
                    RpcRows.measure(Lists.transform(products, one -> one.withServer(tls::secureClientPort)), turns);
                    V2Rows.measure(Lists.transform(v2, one -> one.withServer(tls::secureClientPort)), turns);
                }
            }
            case ENCRYPTED -> {
                try (TemporaryKeyset keyset = TemporaryKeyset.create(kvorum.utl(), directory)) {
                    List<Product> sides = List.of(kvorum.withServer(keyset::encrypt), etcd);
                    RpcRows.measureKeys("gRPC, encrypted", sides, turns);
                    loads.steady("load, encrypted", servers(sides), "put1000");
                }
            }
            case V2 -> {
                V2Rows.measure(v2, turns);
                loads.steady("load", servers(v2), "v2-set200", "v2-get200");
            }
            case CLIENT -> ClientRows.measure(kvorum, turns);
            case COMMANDS -> CommandRows.measure(products, turns);
            case RECOVERY -> RecoveryRows.measure(products, turns);
            case GROWTH -> GrowthRows.measure(servers(products), turns);
            case LOAD ->
                loads.steady(
                        "load",
                        servers(products),
                        "put1000",
                        "get1000",
                        "txn1000",
                        "keepalive",
                        "gateway-put200",
                        "gateway-range200");
            case YOUNG -> loads.young(servers(products));
            case CLUSTER -> loads.clusters(servers(products));
        }
    }

    private Product product(String name, Path folder, Path server, String setting) {
        List<String> words = ServerCommand.memberWords(List.of(server.toString()), SETTINGS + " " + setting);
        return new Product(
                new ServerCommand(name, 1, words, directory),
                folder.resolve(name + "ctl"),
                folder.resolve(name + "utl"));
    }

    private static List<ServerCommand> servers(List<Product> products) {
        return Lists.transform(products, Product::server);
    }
}
