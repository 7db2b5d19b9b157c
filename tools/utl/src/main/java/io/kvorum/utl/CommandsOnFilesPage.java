package io.kvorum.utl;

import io.kvorum.cli.manual.CommandReference;

/** Generates the command reference from the commands' help texts. */
public final class CommandsOnFilesPage {
    private CommandsOnFilesPage() {}

    /** The page in Markdown. */
    public static String text() {
        String page = CommandReference.of(Commands.of("kvorumutl"), """
                # kvorumutl

                `kvorumutl` works offline, on the data directories of stopped members and on snapshot files of Kvorum and etcd.
                When invoked through a link named `etcdutl`, it behaves like etcdutl 3.7: the commands `archive`, `inspect`,
                `promote` and `salvage`, and the flags marked †, are not available.

                If a directory is in use, a command waits for `--timeout`, then fails and names the process. `snapshot status`,
                `hashkv` and `inspect` write nothing.

                A data directory is opened with the plug-ins that wrote it. If they are not in the installation's `plugins/`, pass
                the server's `--plugin-dir`, or set `KVORUM_PLUGIN_DIR`, which also works for `etcdutl`.

                """, "");
        // Some commands are shared with kvorumctl, and their help texts name that program.
        return page.replaceAll("kvorumctl(?! endpoint)", "kvorumutl");
    }
}
