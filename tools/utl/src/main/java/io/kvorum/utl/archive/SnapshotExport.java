package io.kvorum.utl.archive;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.help.Versions;
import io.kvorum.cli.process.Progress;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeOutputStream;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.backup.EtcdBuckets;
import io.kvorum.state.backup.FrozenState;
import io.kvorum.state.etcdfile.EtcdFile;
import io.kvorum.state.snapshot.SnapshotFormat;
import io.kvorum.utl.member.NewHistory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;

/** Writes a state as {@code etcdctl snapshot save} would. */
final class SnapshotExport {
    private SnapshotExport() {}

    static void write(ReplicatedState state, long bump, Path file, Invocation invocation) throws IOException {
        FrozenState frozen = state.freeze();
        try (StorageSnapshot rows = frozen.rows();
                VolumeOutputStream out = VolumeOutputStream.create(Volume.local(), file);
                Progress progress = new Progress(invocation)) {
            FrozenState bumped = new FrozenState(
                    rows,
                    frozen.at(),
                    frozen.cluster(),
                    frozen.users(),
                    bump == 0 ? frozen.compactRevision() : NewHistory.bumped(state, bump),
                    frozen.finishedCompactRevision());
            MessageDigest digest = SnapshotFormat.digest();
            try (EtcdFile image = new EtcdFile(EtcdBuckets.of(bumped, Versions.STORAGE))) {
                image.measureAll();
                for (ByteBuffer pages = image.next(); pages != null; pages = image.next()) {
                    digest.update(pages.duplicate());
                    out.write(pages);
                    progress.show(out.position(), image.bytes());
                }
            }
            out.write(digest.digest());
            out.sync();
        }
    }
}
