package io.kvorum.engine.snapshot;

import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.state.ImageRows;
import io.kvorum.state.mvcc.CheckpointFile;
import io.kvorum.state.mvcc.CheckpointFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** A snapshot that consists of an {@link ImageHeader}, the {@link ImageCheckpoints} and a storage image. Any thread. */
final class ImageSource implements MeasuredSource {
    private final StorageImages images;
    private final Optional<CheckpointFiles> checkpoints;

    /** The sections before the image. */
    private final List<CheckpointFile.Content> prefix = new ArrayList<>();

    private final long id;
    private final Consumer<ImageSource> onClose;
    private StorageImage image;
    private volatile SnapshotMeta meta;
    private boolean closed;

    /** @param id random; takes the place of a checksum, so that a transfer resumes only from this very image */
    ImageSource(StorageImages images, Optional<CheckpointFiles> checkpoints, long id, Consumer<ImageSource> onClose) {
        this.images = images;
        this.checkpoints = checkpoints;
        this.id = id;
        this.onClose = onClose;
    }

    @Override
    public synchronized boolean measure() {
        requireOpen();
        if (image == null) {
            prefix.add(CheckpointFile.Content.of(
                    ImageHeader.of(ImageHeader.formatOf(images)).toByteArray()));
            prefix.addAll(ImageCheckpoints.open(checkpoints));
            image = images.open();
        }
        OptionalLong length = image.measure();
        if (length.isPresent()) {
            AppliedState at = ImageRows.applied(image.rows());
            long prefixBytes =
                    prefix.stream().mapToLong(CheckpointFile.Content::size).sum();
            meta = new SnapshotMeta(at.index(), at.term(), at.membership(), prefixBytes + length.getAsLong(), id);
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
        long start = 0;
        for (CheckpointFile.Content section : prefix) {
            long offset = position + part.position() - start;
            if (part.hasRemaining() && offset < section.size()) {
                try {
                    section.read(offset, part);
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            }
            start += section.size();
        }
        if (part.hasRemaining()) {
            image.read(position + part.position() - start, part);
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
            ImageCheckpoints.close(prefix);
            onClose.accept(this);
        }
    }
}
