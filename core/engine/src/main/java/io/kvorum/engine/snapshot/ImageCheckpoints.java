package io.kvorum.engine.snapshot;

import io.kvorum.state.mvcc.CheckpointFile;
import io.kvorum.state.mvcc.CheckpointFiles;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sender's checkpoints of the key index, which precede a storage image. The receiver treats them as a restart treats its own: it
 * verifies them, and reads all rows if they are missing, damaged or do not match.
 *
 * <pre>
 * length (8) · full checkpoint · length (8) · differential checkpoint
 * </pre>
 */
final class ImageCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCheckpoints.class);
    private static final int BUFFER_BYTES = 256 << 10;

    private ImageCheckpoints() {}

    /** The sections to send, which the caller closes. Must precede opening the image, because a checkpoint must not be ahead of it. */
    static List<CheckpointFile.Content> open(Optional<CheckpointFiles> own) {
        CheckpointFiles files = own.orElseGet(CheckpointFiles::inMemory);
        List<CheckpointFile.Content> sections = new ArrayList<>();
        for (CheckpointFile file : List.of(files.full(), files.differential())) {
            CheckpointFile.Content content = openOrEmpty(file);
            sections.add(CheckpointFile.Content.of(
                    ByteBuffer.allocate(Long.BYTES).putLong(content.size()).array()));
            sections.add(content);
        }
        return sections;
    }

    private static CheckpointFile.Content openOrEmpty(CheckpointFile file) {
        try {
            if (file.size() > 0) {
                return file.open();
            }
        } catch (IOException failure) {
            LOG.warn("sending a snapshot without the checkpoint of the key index: {}", failure.toString());
        }
        return CheckpointFile.Content.of(new byte[0]);
    }

    static void close(List<CheckpointFile.Content> sections) {
        for (CheckpointFile.Content section : sections) {
            try {
                section.close();
            } catch (IOException failure) {
                LOG.warn("cannot close the checkpoint of the key index: {}", failure.toString());
            }
        }
    }

    /** Consumes the checkpoints, and stores them in {@code target} if it is present and has space. */
    static void receive(InputStream snapshot, Optional<CheckpointFiles> target) {
        target.ifPresent(ImageCheckpoints::delete);
        receiveFile(snapshot, target.map(CheckpointFiles::full));
        receiveFile(snapshot, target.map(CheckpointFiles::differential));
    }

    private static void receiveFile(InputStream snapshot, Optional<CheckpointFile> target) {
        byte[] buffer = new byte[BUFFER_BYTES];
        read(snapshot, buffer, Long.BYTES);
        long left = ByteBuffer.wrap(buffer).getLong();
        if (left > 0 && target.isPresent()) {
            try {
                try (OutputStream draft = target.get().appendToDraft()) {
                    while (left > 0) {
                        int count = read(snapshot, buffer, left);
                        left -= count;
                        draft.write(buffer, 0, count);
                    }
                }
                target.get().commitDraft();
            } catch (IOException failure) {
                LOG.info(
                        "cannot store the leader's checkpoint of the key index, so the index is built from the rows: {}",
                        failure.toString());
            }
        }
        while (left > 0) {
            left -= read(snapshot, buffer, left);
        }
    }

    private static int read(InputStream snapshot, byte[] buffer, long left) {
        int count = (int) Math.min(buffer.length, left);
        try {
            if (snapshot.readNBytes(buffer, 0, count) < count) {
                throw new DamagedSnapshotException("it ends inside the checkpoint of the key index");
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return count;
    }

    static void delete(CheckpointFiles received) {
        try {
            received.deleteDrafts();
            received.delete();
        } catch (IOException failure) {
            LOG.warn("cannot delete a received checkpoint of the key index: {}", failure.toString());
        }
    }
}
