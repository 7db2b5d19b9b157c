package io.kvorum.state.mvcc;

import com.google.protobuf.CodedInputStream;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.state.mvcc.index.ImageReader;
import io.kvorum.state.mvcc.index.IndexCompactor;
import io.kvorum.state.mvcc.index.KeyIndex;
import io.kvorum.state.mvcc.key.ClientKey;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads {@link IndexCheckpoint}s at startup, and after a storage image has arrived. */
final class CheckpointReader {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointReader.class);

    private final CheckpointFiles files;
    private final RowSource storage;
    private final VerifiedCheckpoint full;
    private final ImageReader images = new ImageReader();

    private CheckpointReader(CheckpointFiles files, RowSource storage) throws IOException {
        this.files = files;
        this.storage = storage;
        this.full = VerifiedCheckpoint.of(files.full());
    }

    /** The history that the checkpoints contain; an empty history if no checkpoint matches the storage. Blocks. */
    static RestoredHistory read(CheckpointFiles files, RowSource storage) {
        try {
            files.deleteDrafts();
            if (files.full().size() > 0) {
                return new CheckpointReader(files, storage).readNewest();
            }
        } catch (IOException unusable) {
            LOG.info("ignoring the checkpoint of the key index; reading all rows instead: {}", unusable.getMessage());
            delete(files.full());
        }
        delete(files.differential());
        return new RestoredHistory();
    }

    private RestoredHistory readNewest() throws IOException {
        Optional<VerifiedCheckpoint> differential = usableDifferential();
        if (differential.isEmpty()) {
            full.trailer().requireFit(storage);
        }
        try (InputStream source = files.full().read()) {
            CodedInputStream in = decoder(source);
            images.readFull(in);
            return differential.isEmpty() ? readRest(in, full.trailer(), 0) : readDifferential(differential.get());
        }
    }

    /** If the differential checkpoint matches the storage, the full one need not, because its outdated parts are replaced. */
    private Optional<VerifiedCheckpoint> usableDifferential() {
        try {
            if (files.differential().size() == 0) {
                return Optional.empty();
            }
            VerifiedCheckpoint differential = VerifiedCheckpoint.of(files.differential());
            try (InputStream source = files.differential().read()) {
                if (!full.id().isNextIn(decoder(source))) {
                    throw new IOException("it belongs to a different full checkpoint");
                }
            }
            differential.trailer().requireFit(storage);
            return Optional.of(differential);
        } catch (IOException unusable) {
            LOG.info(
                    "ignoring the differential checkpoint of the key index; reading more rows instead: {}",
                    unusable.getMessage());
            delete(files.differential());
            return Optional.empty();
        }
    }

    private RestoredHistory readDifferential(VerifiedCheckpoint differential) throws IOException {
        try (InputStream source = files.differential().read()) {
            CodedInputStream in = decoder(source);
            in.skipRawBytes(CheckpointId.BYTES);
            images.readDifferential(in);
            return readRest(in, differential.trailer(), differential.id().bytes());
        }
    }

    /** Reads what follows the image of the newest checkpoint. */
    private RestoredHistory readRest(CodedInputStream in, CheckpointTrailer trailer, long differentialBytes)
            throws IOException {
        RestoredHistory history = new RestoredHistory(images.index(), trailer.complete());
        for (long lease = in.readInt64(); lease != 0; lease = in.readInt64()) {
            history.leases().put(new ClientKey(in.readBytes()), lease);
            ImageReader.liftLimit(in);
        }
        history.checkpoints().noteRead(full.id(), differentialBytes, trailer.compacted());
        long finished = Compaction.finishedIn(storage);
        if (finished > trailer.compacted()) {
            repeatCompaction(history.index(), finished);
        }
        LOG.info("loaded the key index from a checkpoint at revision {}", trailer.complete());
        return history;
    }

    private static CodedInputStream decoder(InputStream source) {
        return CodedInputStream.newInstance(source, IndexCheckpoint.BUFFER_BYTES);
    }

    /** Compacts only the index; the rows have already been deleted from the storage. */
    private static void repeatCompaction(KeyIndex index, long revision) {
        byte[] position = new byte[0];
        while (position != null) {
            position = index.compact(position, new IndexCompactor(revision, Integer.MAX_VALUE, (main, sub) -> {}));
        }
    }

    private static void delete(CheckpointFile file) {
        try {
            file.delete();
        } catch (IOException failure) {
            LOG.warn("cannot delete the checkpoint of the key index: {}", failure.toString());
        }
    }
}
