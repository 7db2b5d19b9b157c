package io.kvorum.tck.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Images for any backend, as a list of rows with a checksum at the end. They have at most one flaw. */
final class SerializedImages extends StorageDecorator implements StorageImages {
    enum Flaw {
        NONE,
        MISSES_UNFLUSHED_BATCHES,
        FREEZES_AT_FIRST_READ,
        SPLITS_A_BATCH,
        APPLIES_BATCH_AFTER_SWITCH,
        INSTALLS_WHEN_LOADED,
        IGNORES_CHECKSUM,
        FAILS_AFTER_DAMAGE
    }

    private final Flaw flaw;
    private StorageSnapshot stale;

    SerializedImages(StorageBackend backend, Flaw flaw) {
        super(backend);
        this.flaw = flaw;
    }

    @Override
    public Optional<StorageImages> images() {
        return Optional.of(this);
    }

    @Override
    public String format() {
        return "serialized";
    }

    @Override
    public synchronized void apply(WriteBatch batch) {
        if (flaw == Flaw.SPLITS_A_BATCH) {
            backend.apply(new WriteBatch().put(batch.keyspace(0), batch.key(0), batch.value(0)));
            stale = backend.snapshot();
        }
        backend.apply(batch);
    }

    @Override
    public synchronized CompletionStage<Void> flush() {
        if (flaw == Flaw.MISSES_UNFLUSHED_BATCHES) {
            stale = backend.snapshot();
        }
        return backend.flush();
    }

    @Override
    public synchronized StorageImage open() {
        StorageSnapshot frozen = stale == null ? backend.snapshot() : stale;
        return new StorageImage() {
            private byte[] bytes;

            @Override
            public StorageSnapshot rows() {
                return frozen;
            }

            @Override
            public OptionalLong measure() {
                bytes = encode(StorageSession.rows(flaw == Flaw.FREEZES_AT_FIRST_READ ? backend.snapshot() : frozen));
                return OptionalLong.of(bytes.length);
            }

            @Override
            public void read(long position, ByteBuffer target) {
                target.put(bytes, (int) position, target.remaining());
            }

            @Override
            public void close() {
                frozen.close();
            }
        };
    }

    private static byte[] encode(List<StorageRow> rows) {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES
                + rows.stream()
                        .mapToInt(row -> 9 + row.key().length() + row.value().length())
                        .sum());
        for (StorageRow row : rows) {
            out.put((byte) StorageSession.KEYSPACES.indexOf(row.keyspace()));
            out.putInt(row.key().length()).put(row.key().toByteBuffer());
            out.putInt(row.value().length()).put(row.value().toByteBuffer());
        }
        return out.putInt(out.slice(0, out.position()).hashCode()).array();
    }

    @Override
    public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
        StorageModel content = decode(image);
        WriteBatch changes = reader.apply(new ListedRows(content.rows()));
        if (flaw == Flaw.APPLIES_BATCH_AFTER_SWITCH) {
            return () -> {
                backend.replaceAll(new ListedRows(content.rows()));
                backend.apply(changes);
            };
        }
        content.apply(changes);
        if (flaw == Flaw.INSTALLS_WHEN_LOADED) {
            backend.replaceAll(new ListedRows(content.rows()));
        }
        return backend.load(new ListedRows(content.rows()));
    }

    private StorageModel decode(InputStream image) {
        try {
            ByteBuffer all = ByteBuffer.wrap(image.readAllBytes());
            ByteBuffer in = all.slice(0, all.limit() - Integer.BYTES);
            if (flaw != Flaw.IGNORES_CHECKSUM && in.hashCode() != all.getInt(in.limit())) {
                throw new IOException("wrong checksum");
            }
            WriteBatch rows = new WriteBatch();
            while (in.hasRemaining()) {
                rows.put(StorageSession.KEYSPACES.get(in.get()), take(in), take(in));
            }
            StorageModel content = new StorageModel();
            content.apply(rows);
            return content;
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException damaged) {
            if (flaw == Flaw.FAILS_AFTER_DAMAGE) {
                backend.close();
            }
            throw new StorageCorruptionException("the image is damaged", damaged);
        }
    }

    private static Bytes take(ByteBuffer in) {
        int length = in.getInt();
        Bytes part = Bytes.copyOf(in.slice(in.position(), length));
        in.position(in.position() + length);
        return part;
    }
}
