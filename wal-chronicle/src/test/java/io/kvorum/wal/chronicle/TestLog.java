package io.kvorum.wal.chronicle;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A log with small segments on a runtime of its own, and what it replayed. */
final class TestLog implements AutoCloseable {
    static final long SEGMENT_BYTES = 512 << 10;

    private final ThreadedRuntime runtime;
    private final List<String> replayed = new ArrayList<>();
    private final WriteAheadLog log;

    private TestLog(Path directory, WalFactory factory, long segmentBytes, RecordVisitor visitor, boolean keepTexts) {
        this.runtime = new ThreadedRuntime(directory.getParent());
        try {
            this.log = opener(directory, factory, segmentBytes, runtime).open((lsn, type, payload) -> {
                if (keepTexts) {
                    replayed.add(text(payload));
                }
                visitor.record(lsn, type, payload);
            });
        } catch (Throwable failure) {
            runtime.close();
            throw failure;
        }
    }

    static TestLog open(Path directory) {
        return open(directory, LogKind.CHRONICLE);
    }

    static TestLog open(Path directory, LogKind kind) {
        return open(directory, kind.factory());
    }

    static TestLog open(Path directory, Volume files) {
        return open(directory, LogKind.CHRONICLE.factory(ignored -> files));
    }

    static TestLog open(Path directory, WalFactory factory) {
        return new TestLog(directory, factory, SEGMENT_BYTES, (lsn, type, payload) -> {}, true);
    }

    /** Hands what is replayed to {@code visitor} and keeps none of it. */
    static TestLog open(Path directory, Volume files, long segmentBytes, RecordVisitor visitor) {
        return open(directory, LogKind.CHRONICLE.factory(ignored -> files), segmentBytes, visitor);
    }

    /** The same with another log. */
    static TestLog open(Path directory, WalFactory factory, long segmentBytes, RecordVisitor visitor) {
        return new TestLog(directory, factory, segmentBytes, visitor, false);
    }

    static WalOpener opener(Path directory, WalFactory factory, long segmentBytes, NodeRuntime runtime) {
        Config config = Config.builder(factory.configKeys())
                .set(SegmentedLogFactory.SEGMENT_BYTES, segmentBytes)
                .build();
        return factory.create(config, context(directory, runtime, 1024));
    }

    static WalContext context(Path directory, NodeRuntime runtime, long recordBytesRequired) {
        return new FixedWalContext(runtime, directory, recordBytesRequired);
    }

    WriteAheadLog log() {
        return log;
    }

    /** Payloads that opening handed over. */
    List<String> replayed() {
        return replayed;
    }

    TestLog append(String... payloads) {
        for (String payload : payloads) {
            log.append((byte) 1, Bytes.utf8(payload));
        }
        return this;
    }

    TestLog sync() {
        log.sync();
        return this;
    }

    /** Appends as much as a segment takes, so that a new one is begun. */
    TestLog fillSegment() {
        byte[] record = new byte[32 << 10];
        for (int written = 0; written < SEGMENT_BYTES; written += record.length) {
            log.append((byte) 2, Bytes.wrap(record));
        }
        return this;
    }

    List<String> read(long from) {
        List<String> texts = new ArrayList<>();
        log.read(from, Integer.MAX_VALUE, Long.MAX_VALUE, (lsn, type, payload) -> texts.add(text(payload)));
        return texts;
    }

    static String text(ByteBuffer payload) {
        return Bytes.copyOf(payload).toUtf8();
    }

    @Override
    public void close() {
        log.close();
        runtime.close();
    }
}
