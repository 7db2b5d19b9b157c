package io.kvorum.benchmarks.recording;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.TxnResponse;
import java.util.stream.Stream;

/** The table of methods: what a check and a replay must know about the calls of each. */
public enum CallKind {
    /** Reads keys, exactly at the revision in its response's header. */
    READ,
    /** Its response tells whether it changed keys. */
    WRITE,
    /** Deletes keys if there are any, which its response does not tell. */
    POSSIBLE_WRITE,
    /** Creates a key, and waits for other clients. */
    LOCK,
    /** Lasts until the client cancels it. */
    STREAM,
    /** Affects the whole server, so a replay sends it once for all copies. */
    GLOBAL,
    /** Names members of the recorded cluster, or is not etcd's. */
    UNSUPPORTED,
    OTHER;

    public static CallKind of(String method) {
        if (Methods.find(method).isEmpty()) {
            return UNSUPPORTED;
        }
        return switch (Methods.shortName(method)) {
            case "Range", "RangeStream", "Leader" -> READ;
            case "Put", "DeleteRange", "Txn", "Proclaim" -> WRITE;
            case "LeaseRevoke", "Unlock", "Resign" -> POSSIBLE_WRITE;
            case "Lock", "Campaign" -> LOCK;
            case "Watch", "LeaseKeepAlive", "Observe" -> STREAM;
            case "Compact", "Defragment" -> GLOBAL;
            case "Authenticate", "RoleGrantPermission", "RoleRevokePermission" -> OTHER;
            case "MemberAdd", "MemberRemove", "MemberUpdate", "MemberPromote", "MoveLeader", "Alarm", "Downgrade" ->
                UNSUPPORTED;
            default -> method.startsWith(Methods.AUTH) ? GLOBAL : OTHER;
        };
    }

    /** Whether a method changes users, roles, or whether authentication is enabled. */
    public static boolean changesUsers(String method) {
        return method.startsWith(Methods.AUTH)
                && Stream.of("Get", "List", "Status", "Authenticate").noneMatch(method::endsWith);
    }

    public boolean writes() {
        return this == WRITE || this == POSSIBLE_WRITE;
    }

    /** Whether the revision in a response's header is exactly the one that the call read or wrote. */
    public boolean hasExactRevision() {
        return this == READ || writes();
    }

    /** For the response of a call that {@link #writes}: false if it shows that no key was changed. */
    public static boolean changedKeys(Message response) {
        if (response instanceof TxnResponse txn) {
            return txn.getResponsesList().stream()
                    .anyMatch(op -> op.hasResponsePut()
                            || changedKeys(op.getResponseDeleteRange())
                            || changedKeys(op.getResponseTxn()));
        }
        return !(response instanceof DeleteRangeResponse deletion) || deletion.getDeleted() > 0;
    }
}
