package io.kvorum.utl;

import io.kvorum.ctl.command.CommandsPage;

/** The page about all commands, from the words that the commands have for themselves. */
public final class CommandsOnFilesPage {
    private CommandsOnFilesPage() {}

    /** The page in Markdown. */
    public static String text() {
        String page = CommandsPage.of(Commands.of("kvorumutl"), """
                # Commands for files

                `kvorumutl` works offline, on the data directories of stopped members and on snapshot files of Kvorum and etcd.
                When invoked through a link named `etcdutl`, it offers only the commands of etcdutl 3.7 and behaves like them:
                flags marked † are not available there.

                If a directory is in use, the command fails and names the process. These commands are read-only: `snapshot status`,
                `hashkv` and `inspect`.

                """, "");
        // Both programs have some commands alike.
        return page.replace("kvorumctl", "kvorumutl");
    }
}
