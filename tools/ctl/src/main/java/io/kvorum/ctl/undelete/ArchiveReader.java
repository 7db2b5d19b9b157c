package io.kvorum.ctl.undelete;

import com.google.protobuf.ByteString;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Windows;
import io.kvorum.cli.extract.ArchiveExtract;
import io.kvorum.cli.extract.KeyFile;
import io.kvorum.ctl.session.StartedProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads an archive through {@code kvorumutl}, because a replay needs the server's classes and JVM options. */
record ArchiveReader(CommandLine line, Invocation invocation, ByteString prefix, long clusterId, Path directory) {
    private static final String PROGRAM = Windows.isCurrent() ? "kvorumutl.cmd" : "kvorumutl";

    /**
     * Writes {@link KeyFile#past}.
     *
     * @param selection a flag that selects the state, or none for the state before the latest deletion
     */
    ArchiveExtract extract(String... selection) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program(),
                "archive",
                "extract",
                "--prefix-hex=" + HexFormat.of().formatHex(prefix.toByteArray()),
                "--cluster-id=" + Long.toHexString(clusterId),
                "--output-dir=" + directory.toAbsolutePath()));
        command.addAll(List.of(selection));
        for (String flag : List.of(Undelete.KEY_FILE, Undelete.TIMELINE, Undelete.TEMP_DIR)) {
            if (line.isGiven(flag)) {
                command.add("--" + flag + "=" + line.text(flag));
            }
        }
        if (line.isOn(Undelete.ACCEPT_INCOMPLETE)) {
            command.add("--" + Undelete.ACCEPT_INCOMPLETE);
        }
        command.addAll(List.of("--", line.text(Undelete.ARCHIVE)));
        if (run(Windows.isCurrent() ? Windows.quoted(command) : command) != 0) {
            throw new Failure(Failure.ERROR, "cannot read the archive; no key was restored");
        }
        return ArchiveExtract.readFrom(directory);
    }

    private int run(List<String> command) {
        invocation.out().flush();
        try {
            // kvorumutl shows its progress only if its standard input is also a terminal.
            return invocation
                    .process()
                    .run(StartedProgram.builder(command, Map.of(), invocation)
                            .redirectInput(ProcessBuilder.Redirect.INHERIT));
        } catch (IOException failure) {
            throw new Failure(
                    Failure.ERROR,
                    "--archive needs " + PROGRAM + " beside kvorumctl or on the PATH: " + failure.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Failure(Failure.INTERRUPTED, "");
        }
    }

    /** Prefers the program of this installation, whose jars are in {@code lib}. */
    private static String program() {
        Path jar = Path.of(URI.create(ArchiveReader.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        Path installed = Objects.requireNonNull(jar.getParent()).resolveSibling("bin/" + PROGRAM);
        return Files.isExecutable(installed) ? installed.toString() : PROGRAM;
    }
}
