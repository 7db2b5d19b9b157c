package io.kvorum.engine.snapshot;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.state.ImageRows;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** A snapshot that consists of an {@link ImageHeader} and a storage image. Any thread. */
final class ImageSource implements MeasuredSource {
    private final StorageImages images;
    private final Bytes header;
    private final long id;
    private final Consumer<ImageSource> onClose;
    private StorageImage image;
    private volatile SnapshotMeta meta;
    private boolean closed;

    /** @param id random; takes the place of a checksum, so that a transfer resumes only from this very image */
    ImageSource(StorageImages images, long id, Consumer<ImageSource> onClose) {
        this.images = images;
        this.header = ImageHeader.of(images.format());
        this.id = id;
        this.onClose = onClose;
    }

    @Override
    public synchronized boolean measure() {
        requireOpen();
        if (image == null) {
            image = images.open();
        }
        OptionalLong length = image.measure();
        if (length.isPresent()) {
            AppliedState at = ImageRows.applied(image.rows());
            meta = new SnapshotMeta(at.index(), at.term(), at.membership(), header.length() + length.getAsLong(), id);
        }
        return length.isEmpty();
    }

    @Override
    public SnapshotMeta meta() {
        return meta;
    }

    @Override
    public boolean isPortable() {
        return false;
    }

    @Override
    public synchronized int read(long position, ByteBuffer target) {
        requireOpen();
        int count = (int) Math.max(0, Math.min(target.remaining(), meta.bytes() - position));
        ByteBuffer part = target.slice(target.position(), count);
        while (part.hasRemaining() && position + part.position() < header.length()) {
            part.put(header.get((int) position + part.position()));
        }
        if (part.hasRemaining()) {
            image.read(position + part.position() - header.length(), part);
        }
        target.position(target.position() + count);
        return count;
    }

    private void requireOpen() {
        if (closed) {
            throw new CancellationException("the storage image is closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (image != null) {
                image.close();
            }
            onClose.accept(this);
        }
    }
}
