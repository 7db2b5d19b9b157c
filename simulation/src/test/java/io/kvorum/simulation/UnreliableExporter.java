package io.kvorum.simulation;

import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Stores entries late, loses its buffer with its session, and fails at random while the faults last. */
class UnreliableExporter implements Exporter {
    private final NodeRuntime runtime;
    private final ExportCheck check;
    private final BooleanSupplier faulty;
    private final RandomGenerator random;
    private final List<ExportedEntry> buffer = new ArrayList<>();
    private long reached;
    private long outageEnd;
    ExportSession session;

    UnreliableExporter(NodeRuntime runtime, ExportCheck check, BooleanSupplier faulty) {
        this.runtime = runtime;
        this.check = check;
        this.faulty = faulty;
        this.random = runtime.random("exporter");
    }

    @Override
    public Duration batchInterval() {
        return Duration.ofMillis(50);
    }

    @Override
    public List<ExportPosition> start(ExportSession started) throws IOException {
        session = started;
        reached = 0;
        mayFail();
        return started.acknowledged().stream().toList();
    }

    @Override
    public void resume(ExportPosition position) {
        check.count("sessions resumed");
        reached = position.index();
    }

    @Override
    public void snapshot(ExportSnapshot snapshot) throws IOException {
        mayFail();
        flush();
        check.arrived(reached, snapshot);
        reached = snapshot.position().index();
        session.acknowledge(snapshot.position());
        snapshot.close();
    }

    @Override
    public void export(List<ExportedEntry> entries) throws IOException {
        mayFail();
        for (ExportedEntry entry : entries) {
            check.arrived(reached, entry);
            reached = entry.position().index();
        }
        if (buffer.isEmpty()) {
            runtime.schedule(runtime.lane("destination", 16), Duration.ofMillis(random.nextInt(1_000)), this::flush);
        }
        buffer.addAll(entries);
        if (random.nextInt(50) == 0) {
            session.requestSnapshot();
        }
    }

    private void mayFail() throws IOException {
        long now = runtime.clock().nanoseconds();
        if (random.nextInt(40) == 0) {
            outageEnd = now + Duration.ofMillis(random.nextInt(4_000)).toNanos();
        }
        if (now < outageEnd && faulty.getAsBoolean()) {
            check.count("failures");
            throw new IOException("the destination is down");
        }
    }

    @Override
    public void flush() {
        if (!buffer.isEmpty()) {
            check.store(buffer);
            session.acknowledge(buffer.get(buffer.size() - 1).position());
            buffer.clear();
        }
    }

    @Override
    public void stop() {
        buffer.clear();
    }
}
