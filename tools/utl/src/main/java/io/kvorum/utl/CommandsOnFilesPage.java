package io.kvorum.utl;

import io.kvorum.ctl.command.CommandsPage;

/** The page about all commands, from the words that the commands have for themselves. */
public final class CommandsOnFilesPage {
    private CommandsOnFilesPage() {}

    /** The page in Markdown. */
    public static String text() {
        String page = CommandsPage.of(Commands.of("kvorumutl"), """
                # kvorumutl

                `kvorumutl` works offline, on the data directories of stopped members and on snapshot files of Kvorum and etcd.
                When invoked through a link named `etcdutl`, it offers only the commands of etcdutl 3.7 and behaves like them:
                flags marked † are not available there.

                If a directory is in use, a command waits for `--timeout`, then fails and names the process. `snapshot status`,
                `hashkv` and `inspect` write nothing.

                """, "");
        // Both programs have some commands alike.
        return page.replaceAll("kvorumctl(?! endpoint)", "kvorumutl");
    }
}
