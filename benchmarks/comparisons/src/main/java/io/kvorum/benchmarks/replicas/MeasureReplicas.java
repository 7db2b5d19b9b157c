package io.kvorum.benchmarks.replicas;

import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.WatchDriver;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The program behind {@code benchmarks/replicas}. Each replica gets the same reads and watchers, however many replicas there are. */
public final class MeasureReplicas {
    private static final int REPLICAS = 4;
    private static final int CONNECTIONS = 8;

    private interface Load {
        Measurement run(LoadConnections connections, List<Long> pids, double seconds) throws InterruptedException;
    }

    private record Row(String name, Load load) {}

    private static final List<Row> ROWS = List.of(
            new Row("serializable reads, 1000/s per replica", reads(true)),
            new Row("linearizable reads, 1000/s per replica", reads(false)),
            new Row(
                    "500 watchers per replica, 20 puts/s",
                    (connections, pids, seconds) ->
                            new WatchDriver(connections, pids).run(500 * pids.size(), 20, 20, seconds)),
            new Row(
                    "200 puts/s",
                    (connections, pids, seconds) ->
                            new Driver(connections, pids).openLoop(Workload.puts(1, CONNECTIONS, 1000), 200, seconds)));

    private MeasureReplicas() {}

    private static Load reads(boolean serializable) {
        return (connections, pids, seconds) -> new Driver(connections, pids)
                .openLoop(Workload.gets(serializable, 1, CONNECTIONS), 1000.0 * pids.size(), seconds);
    }

    /** Takes the server's launcher, its plug-in folder, and the arguments of the script. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Database database = new Database(arguments[2], arguments[3], arguments[4]);
        double seconds = arguments.length > 5 ? Double.parseDouble(arguments[5]) : 10;
        String prefix = "benchmark" + ProcessHandle.current().pid();
        database.run("SELECT 1");
        List<String> command = List.of(
                arguments[0],
                "--plugin-dir=" + arguments[1],
                "--consensus=journal",
                "--storage=memory",
                "--data-dir={dir}",
                "--listen-client-urls=http://127.0.0.1:{port}",
                "--advertise-client-urls=http://127.0.0.1:{port}",
                "--listen-peer-urls=http://127.0.0.1:{peer}",
                "--initial-advertise-peer-urls=http://127.0.0.1:{peer}",
                "--consensus-journal-url=" + database.jdbcUrl(),
                "--consensus-journal-table-prefix=" + prefix);
        Path root = Path.of(System.getProperty("java.io.tmpdir"));
        try (MeasuredServer server = new ServerCommand("replicas", REPLICAS, command, root)
                .with("KVORUM_WARM_UP", "0s")
                .start()) {
            measure(server, database, seconds);
        } finally {
            database.run("DROP TABLE IF EXISTS p_journal, p_entries, p_snapshots, p_members"
                    .replace(" p_", " " + prefix + "_"));
        }
    }

    private static void measure(MeasuredServer server, Database database, double seconds)
            throws IOException, InterruptedException {
        try (LoadConnections connections = server.connect(CONNECTIONS)) {
            new Driver(connections, server.pids()).closedLoop(Workload.rangeFill(), 1000, 60);
            for (int round = 0; round < 2; round++) {
                for (Row row : ROWS) {
                    row.load().run(connections, server.pids(), seconds);
                }
            }
        }
        Table table = Table.of(
                "", "workload", "replicas", "operations/s", "failed", "CPU µs/op", "statements/s", "database CPU ms/s");
        for (int replicas = REPLICAS; replicas > 0; replicas /= 2) {
            for (int i = replicas; i < REPLICAS; i++) {
                server.members().get(i).stop(false);
            }
            List<Long> pids = server.pids();
            List<ClientAddress> addresses = server.addresses().subList(0, replicas);
            Database.Load before = settled(database);
            try (LoadConnections connections = new LoadConnections(addresses, CONNECTIONS)) {
                for (Row row : ROWS) {
                    Measurement measured = row.load().run(connections, pids, seconds);

                    Database.Load after = settled(database);
                    table.add(
                            row.name(),
                            replicas,
                            Table.number(measured.rate(), 0),
                            measured.failures(),
                            Table.number(measured.cpuMicroseconds(), 1),
                            rates(before, after, seconds));
                    before = after;
                }
            }
            TimeUnit.MILLISECONDS.sleep((long) (1000 * seconds));
            Database.Load after = database.load();
            double idleSeconds = (after.nanoseconds() - before.nanoseconds()) / 1e9;
            table.add("idle", replicas, "", "", "", rates(before, after, idleSeconds));
        }
        System.out.print(table.markdown());
    }

    /** A backend reports its statistics at most once a second, at the end of a statement. */
    private static Database.Load settled(Database database) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(1500);
        return database.load();
    }

    private static List<String> rates(Database.Load before, Database.Load after, double seconds) {
        return List.of(
                Table.number((after.statements() - before.statements()) / seconds, 0),
                Table.number(1000 * (after.cpuSeconds() - before.cpuSeconds()) / seconds, 0));
    }
}
