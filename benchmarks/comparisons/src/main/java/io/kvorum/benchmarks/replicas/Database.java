package io.kvorum.benchmarks.replicas;

import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.IOException;
import java.util.List;

/** A PostgreSQL on this machine, reached through {@code psql}. */
record Database(String address, String name, String user) {
    /** Totals at one moment. Statements are counted as commits, because a member runs each in its own transaction. */
    record Load(long nanoseconds, long statements, double cpuSeconds) {}

    String jdbcUrl() {
        return "jdbc:postgresql://" + address + "/" + name + "?user=" + user;
    }

    Load load() throws IOException {
        List<Long> values = run("SELECT xact_commit FROM pg_stat_database WHERE datname = current_database()"
                        + " UNION ALL SELECT pid FROM pg_stat_activity WHERE application_name = 'kvorum'"
                        + " OR backend_type IN ('walwriter', 'checkpointer', 'background writer')")
                .lines()
                .filter(line -> line.matches("\\d+"))
                .map(Long::valueOf)
                .toList();
        double cpuSeconds =
                values.stream().skip(1).mapToDouble(ProcessUsage::cpuSeconds).sum();
        return new Load(System.nanoTime(), values.get(0), cpuSeconds);
    }

    String run(String sql) throws IOException {
        return ProgramRun.outputOf(
                List.of("psql", "-XAtqw", "-c", sql, "postgresql://" + user + "@" + address + "/" + name));
    }
}
