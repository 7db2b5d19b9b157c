package io.kvorum.utl;

import io.kvorum.cli.manual.ManualFiles;
import io.kvorum.cli.manual.ProgramManual;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the program's manual page when the distribution is built. No command loads this class. */
public final class Manual {
    private static final String PROGRAM = "kvorumutl";

    private static final String DESCRIPTION = """
            Works offline, on the data directories of stopped members and on snapshot files of Kvorum and etcd. If a directory is in
            use, the command fails and names the process. When invoked as etcdutl, for example through a link, it offers only the
            commands of etcdutl 3.7 and behaves like them.

              kvorumutl inspect default.etcd
              kvorumutl snapshot restore backup.db --data-dir=restored.etcd
            """;

    private static final List<String> MORE = List.of("""
            environment
            KVORUM_PLUGIN_DIR: the default of --plugin-dir, which also applies to etcdutl.
            KVORUMUTL_JAVA_OPTS: additional JVM options. JAVA_HOME: the Java installation to use. NO_COLOR: disables colours.
            """, """
            exit status
            0 on success, 1 on failure, 4 for an unsupported feature, 128 for invalid arguments, 130 if the command was
            interrupted; partial output is then removed.
            """, "see also\nkvorumctl(1), kvorum(8)");

    private Manual() {}

    /**
     * Writes the page.
     *
     * @param arguments the directory for manual pages, the version, and the version's timestamp
     */
    public static void main(String[] arguments) throws IOException {
        ProgramManual page =
                new ProgramManual(Commands.of(PROGRAM), PROGRAM, arguments[1], ManualFiles.date(arguments[2]));
        ManualFiles.write(Path.of(arguments[0]), PROGRAM + ".1", page.source(DESCRIPTION, MORE));
    }
}
