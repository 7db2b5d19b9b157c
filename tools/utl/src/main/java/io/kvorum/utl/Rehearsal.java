package io.kvorum.utl;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeOutputStream;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.state.backup.EntryCursor;
import io.kvorum.state.etcdfile.Bucket;
import io.kvorum.state.etcdfile.EtcdFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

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
        Supplier<RowCursor> noRows = () -> new EntryCursor(Collections.emptyIterator());
        List<Bucket> empty = List.of(new Bucket("key", noRows), new Bucket("meta", noRows));
        try (EtcdFile image = new EtcdFile(empty);
                VolumeOutputStream target = VolumeOutputStream.create(Volume.local(), file)) {
            image.measureAll();
            for (ByteBuffer pages = image.next(); pages != null; pages = image.next()) {
                target.write(pages);
            }
        }
    }
}
