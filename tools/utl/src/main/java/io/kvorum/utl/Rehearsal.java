package io.kvorum.utl;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeOutputStream;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.state.etcdfile.Bucket;
import io.kvorum.state.etcdfile.EtcdFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs common commands once, so that the JVM can cache the classes they load and later starts are fast. The commands use temporary files
 * without data, which are deleted afterwards.
 */
public final class Rehearsal {
    private static final List<String> COMMANDS = List.of(
            "version",
            "help",
            "nosuch",
            "snapshot status file",
            "hashkv file",
            "snapshot restore file --skip-hash-check --data-dir directory",
            "inspect directory",
            "inspect directory log rows members -w json");

    private Rehearsal() {}

    /** Runs the commands, then exits normally so that the JVM writes its CDS archive. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createTempDirectory("kvorumutl-");
        try {
            writeSnapshot(directory.resolve("file"));
            COMMANDS.forEach(command -> run(command, directory));
        } finally {
            Volumes.deleteRecursively(Volume.local(), directory);
        }
        System.exit(0);
    }

    private static void run(String command, Path directory) {
        Output out = Output.standard(OutputStream.nullOutputStream());
        OfflineProgram.run(new Invocation(
                "kvorumutl",
                List.of(command.split(" ")),
                Map.of(),
                directory,
                InputStream.nullInputStream(),
                out,
                Output.error(OutputStream.nullOutputStream(), out),
                new NoProcess()));
    }

    private static void writeSnapshot(Path file) throws IOException {
        List<Bucket> empty = List.of(new Bucket("key", NoRows::new), new Bucket("meta", NoRows::new));
        try (EtcdFile image = new EtcdFile(empty);
                VolumeOutputStream target = VolumeOutputStream.create(Volume.local(), file)) {
            boolean isMeasured = false;
            while (!isMeasured) {
                isMeasured = !image.measure(1);
            }
            for (ByteBuffer pages = image.next(); pages != null; pages = image.next()) {
                target.write(pages);
            }
        }
    }

    private static final class NoRows implements RowCursor {
        @Override
        public boolean next() {
            return false;
        }

        @Override
        public Bytes key() {
            return Bytes.EMPTY;
        }

        @Override
        public Bytes value() {
            return Bytes.EMPTY;
        }

        @Override
        public void close() {}
    }
}
