package io.kvorum.ctl.v2;

import io.kvorum.cli.ArgumentLimit;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Passwords;
import io.kvorum.ctl.v2.Options.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The v2 commands: names, arguments, flags and one-line descriptions. */
final class V2Commands {
    /** Maps a name to {@code arguments|flags|description}. A string flag ends with {@code =}, a numeric flag with {@code #}. */
    private static final Map<String, String> ALL = new LinkedHashMap<>();

    static {
        ALL.put(
                "backup",
                "|data-dir= wal-dir= backup-dir= backup-wal-dir= with-v3|copies the data directory of an etcd");
        ALL.put("cluster-health", "|forever|checks the health of the members");
        ALL.put("mk", "<key> <value>|in-order ttl#|creates a key");
        ALL.put("mkdir", "<key>|ttl#|creates a directory");
        ALL.put("rm", "<key>|dir recursive with-value= with-index#|removes a key or a directory");
        ALL.put("rmdir", "<key>||removes a key or an empty directory");
        ALL.put("get", "<key>|sort quorum|shows the value of a key");
        ALL.put("ls", "[key]|sort recursive p quorum|lists a directory");
        ALL.put("set", "<key> <value>|ttl# swap-with-value= swap-with-index#|sets the value of a key");
        ALL.put("setdir", "<key>|ttl#|creates a directory or updates its TTL");
        ALL.put("update", "<key> <value>|ttl#|updates an existing key");
        ALL.put("updatedir", "<key>|ttl#|updates the TTL of a directory");
        ALL.put("watch", "<key>|forever after-index# recursive|waits for the next change of a key");
        ALL.put(
                "exec-watch",
                "<key> <command> [args...]|after-index# recursive|runs a program for each change of a key");
        ALL.put("member", "||manages cluster membership");
        ALL.put("member list", "||lists the members");
        ALL.put("member add", "<name> <peerURL>||adds a member");
        ALL.put("member remove", "<memberID>||removes a member");
        ALL.put("member update", "<memberID> <peerURLs>||updates a member's peer URLs");
        ALL.put("user", "||manages users");
        ALL.put("user add", "<user>||adds a user");
        ALL.put("user get", "<user>||shows the roles of a user");
        ALL.put("user list", "||lists all users");
        ALL.put("user remove", "<user>||removes a user");
        ALL.put("user grant", "<user>|roles=|grants roles to a user");
        ALL.put("user revoke", "<user>|roles=|revokes roles from a user");
        ALL.put("user passwd", "<user>||changes the password of a user");
        ALL.put("role", "||manages roles");
        ALL.put("role add", "<role>||adds a role");
        ALL.put("role get", "<role>||shows a role's permissions");
        ALL.put("role list", "||lists all roles");
        ALL.put("role remove", "<role>||removes a role");
        ALL.put("role grant", "<role>|path= read write readwrite rw|grants a role read or write permission on a path");
        ALL.put("role revoke", "<role>|path= read write readwrite rw|revokes a permission from a role");
        ALL.put("auth", "||enables or disables authentication");
        ALL.put("auth enable", "||enables authentication");
        ALL.put("auth disable", "||disables authentication");
    }

    private V2Commands() {}

    static boolean has(String command) {
        return ALL.containsKey(command);
    }

    static boolean isGroup(String command) {
        return ALL.keySet().stream().anyMatch(name -> name.startsWith(command + " "));
    }

    private static String[] parts(String command) {
        return ALL.getOrDefault(command, "||").split("\\|", -1);
    }

    static ArgumentLimit argumentLimit(String command) {
        return ArgumentLimit.of(parts(command)[0]);
    }

    static Map<String, Kind> flags(String command) {
        Map<String, Kind> flags = new HashMap<>();
        for (String flag : parts(command)[1].split(" ")) {
            char last = flag.isEmpty() ? ' ' : flag.charAt(flag.length() - 1);
            if (last == '=' || last == '#') {
                flags.put(flag.substring(0, flag.length() - 1), last == '=' ? Kind.TEXT : Kind.NUMBER);
            } else {
                flags.put(flag, Kind.SWITCH);
            }
        }
        flags.remove("");
        flags.put("help", Kind.SWITCH);
        return flags;
    }

    static String overview() {
        StringBuilder text = new StringBuilder(
                "USAGE:\n   etcdctl [global options] command [command options] [arguments...]\n\nCOMMANDS:\n");
        for (String command : ALL.keySet()) {
            if (command.indexOf(' ') < 0) {
                line(text, command);
            }
        }
        return text.append("\nThese are the commands of etcd's v2 API. ETCDCTL_API=3 selects the v3 commands.\n")
                .toString();
    }

    private static void line(StringBuilder text, String command) {
        String name = command.substring(command.indexOf(' ') + 1);
        text.append("   ").append(name).append(" ".repeat(Math.max(1, 16 - name.length())));
        text.append(parts(command)[2]).append('\n');
    }

    static String help(String command) {
        StringBuilder text = new StringBuilder("NAME:\n   etcdctl " + command + " - " + parts(command)[2]);
        text.append("\n\nUSAGE:\n   etcdctl ").append(command);
        if (isGroup(command)) {
            text.append(" command [command options] [arguments...]\n\nCOMMANDS:\n");
            for (String below : ALL.keySet()) {
                if (below.startsWith(command + " ")) {
                    line(text, below);
                }
            }
            return text.toString();
        }
        text.append(" [command options] ").append(parts(command)[0]).append("\n\nOPTIONS:\n");
        for (Map.Entry<String, Kind> flag : flags(command).entrySet()) {
            text.append("   --").append(flag.getKey());
            text.append(flag.getValue() == Kind.SWITCH ? "\n" : " value\n");
        }
        return text.toString();
    }

    /** Prompts on the terminal. Without a terminal, reads a line of standard input instead. */
    static String password(String prompt, Invocation invocation) {
        try {
            return Passwords.ask(prompt, invocation);
        } catch (Failure unreadable) {
            throw Members.plain(unreadable.message());
        }
    }

    /** Like {@link #password}. A piped password must be the rest of the input. */
    static String newPassword(Invocation invocation) {
        String password = password("New password: ", invocation);
        try {
            Passwords.requireEndOfInput(password, invocation);
        } catch (Failure more) {
            throw Members.plain(more.message());
        }
        return password;
    }
}
