package io.kvorum.cli;

/** Hints that are appended to known error messages. They are never shown when the program is invoked as etcdctl. */
public final class Advice {
    private static final String[][] KNOWN = {
        {"user name is empty", "log in with --user=NAME"},
        {"invalid user ID or password", "check --user and the password"},
        {
            "etcdserver: permission denied",
            "none of this user's roles permits the request, or a server plug-in refused it; a user with the root role"
                    + " can grant permissions"
        },
        {"request is too large", "the default limit is 1.5 MiB; the server's --max-request-bytes raises it"},
        {
            "database space exceeded",
            "the member's log names the cause. For the quota, delete keys and run \"compaction\"; for a nearly full disk,"
                    + " free space on it. Then run \"alarm disarm\""
        },
        {
            "revision has been compacted",
            "that revision is no longer stored; use a later --rev, or omit it for the current state"
        },
        {"requested lease not found", "it has expired or never existed; \"lease list\" shows the active leases"},
        {
            "etcdserver: unhealthy cluster",
            "all members must run and be connected for 5 seconds; \"endpoint health --cluster\" shows them"
        },
        {"requested to one selected node", "select one member with --endpoints=HOST:PORT"},
        {"root user does not exist", "add one first: \"user add root\""},
        {"context deadline exceeded", "a majority of the members may be down; --command-timeout sets a longer timeout"},
        {"KeyFile and CertFile must both be present", "pass both --cert and --key"},
        {"no available endpoints", "specify them with --endpoints=HOST:PORT"},
        {"code = Unimplemented", "the server's version does not support this request"},
        {"not supported as output format", "--write-out=json works with most commands"},
        {"unsupported output format", "choose fields, json, protobuf, simple or table"}
    };

    private Advice() {}

    /** Returns the message, with a hint appended if there is one for it. */
    public static String with(String message) {
        for (String[] known : KNOWN) {
            if (message.contains(known[0])) {
                return message + " (" + known[1] + ")";
            }
        }
        return message;
    }
}
