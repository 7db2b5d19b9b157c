package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.benchmarks.recording.Messages;
import java.util.function.ToLongFunction;

/**
 * One of several copies of the recorded data on a target, with its own keys and leases.
 *
 * @param leaseInKey returns the lease with whose ID the server has ended a key of a lock or an election, or 0 for other keys
 */
public record Copy(int number, int copies, ToLongFunction<ByteString> leaseInKey) {
    /** Has the recorded keys and leases. */
    public static final Copy ONLY = new Copy(0, 1, key -> 0);

    /** Translates the keys and leases in a message. */
    public Message translate(Message recorded) {
        return copies == 1 ? recorded : Messages.mapFields(recorded, (parent, name, value) -> field(name, value));
    }

    Object field(String name, Object value) {
        if (copies == 1) {
            return value;
        } else if (value instanceof Long id && id != 0 && (name.equals("lease") || name.equals("ID"))) {
            return lease(id);
        } else if (name.equals("range_end") && value.equals(Endpoint.ALL_KEYS)) {
            return ByteString.copyFromUtf8("/copy-" + number + "0");
        }
        boolean isKey = name.equals("key") || name.equals("name") || name.equals("range_end");
        return isKey && value instanceof ByteString key ? key(key) : value;
    }

    private ByteString key(ByteString recorded) {
        long lease = leaseInKey.applyAsLong(recorded);
        int end = recorded.size() - (lease == 0 ? 0 : Long.toString(lease, 16).length());
        ByteString key = ByteString.copyFromUtf8("/copy-" + number + "/").concat(recorded.substring(0, end));
        return lease == 0 ? key : key.concat(ByteString.copyFromUtf8(Long.toString(lease(lease), 16)));
    }

    /** Changes the bits in which etcd puts a member's ID, so the copies' leases do not collide. */
    private long lease(long recorded) {
        return recorded ^ ((long) number << 48);
    }
}
