package io.kvorum.benchmarks.replay;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.benchmarks.recording.Methods;

/** How the replay treats the calls of a method. */
enum CallKind {
    /** Ends by itself, and changes no keys. */
    PLAIN,
    /** Its response tells whether it changed keys. */
    WRITE,
    /** Changes keys if there are any to change, which its response does not tell. */
    POSSIBLE_WRITE,
    /** Creates a key, and waits for other clients. */
    BLOCKING,
    /** Lasts until the client cancels it. */
    STREAM,
    /** Affects the whole server, so it is sent once for all copies. */
    GLOBAL,
    /** Names members of the recorded cluster, or is not etcd's. */
    UNSUPPORTED;

    static CallKind of(String method) {
        if (Methods.find(method).isEmpty()) {
            return UNSUPPORTED;
        }
        return switch (shortName(method)) {
            case "Put", "DeleteRange", "Txn" -> WRITE;
            case "LeaseRevoke", "Unlock", "Proclaim", "Resign" -> POSSIBLE_WRITE;
            case "Lock", "Campaign" -> BLOCKING;
            case "Watch", "LeaseKeepAlive", "Observe" -> STREAM;
            case "Compact", "Defragment" -> GLOBAL;
            case "Authenticate", "RoleGrantPermission", "RoleRevokePermission" -> PLAIN;
            case "MemberAdd", "MemberRemove", "MemberUpdate", "MemberPromote", "MoveLeader", "Alarm", "Downgrade" ->
                UNSUPPORTED;
            default -> method.startsWith(Methods.AUTH) ? GLOBAL : PLAIN;
        };
    }

    static String shortName(String method) {
        return method.substring(method.indexOf('/') + 1);
    }

    boolean writes() {
        return this == WRITE || this == POSSIBLE_WRITE;
    }

    /** For the response of a call that {@link #writes}: false if it shows that no key was changed. */
    static boolean changedKeys(Message response) {
        if (response instanceof TxnResponse txn) {
            return txn.getResponsesList().stream()
                    .anyMatch(op -> op.hasResponsePut()
                            || changedKeys(op.getResponseDeleteRange())
                            || changedKeys(op.getResponseTxn()));
        }
        return !(response instanceof DeleteRangeResponse deletion) || deletion.getDeleted() > 0;
    }
}
