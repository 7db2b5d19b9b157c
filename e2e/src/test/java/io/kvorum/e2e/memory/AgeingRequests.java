package io.kvorum.e2e.memory;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.e2e.fixtures.ManyKeys;
import java.util.List;
import java.util.Map;

/** A request for every RPC, in an order in which they succeed and leave little behind. */
final class AgeingRequests {
    /** Keys below this prefix have large values, and stay. */
    static final ManyKeys LARGE_KEYS = new ManyKeys("large/");

    /** A request in protobuf's text format. The words in capitals are replaced. */
    record Step(String method, String text) {
        Rpc<?, ?, ?> rpc() {
            return EtcdRpcs.ALL.stream()
                    .filter(rpc -> rpc.method().getName().equals(method))
                    .findAny()
                    .orElseThrow();
        }

        Message request(Map<String, String> values) {
            String completed = text;
            for (Map.Entry<String, String> value : values.entrySet()) {
                completed = completed.replace(value.getKey(), value.getValue());
            }
            Message.Builder request = rpc().request().newBuilderForType();
            try {
                TextFormat.merge(completed, request);
            } catch (TextFormat.ParseException invalid) {
                throw new IllegalArgumentException(this.toString(), invalid);
            }
            return request.build();
        }
    }

    private static final String LEADER_KEY = "leader { name: 'election' key: 'election/1' rev: CAMPAIGN lease: 1 }";

    static final List<Step> STEPS = List.of(
            new Step("LeaseGrant", "ID: 1 TTL: 3600"),
            new Step("Put", "key: 'key' value: 'VALUE' lease: 1 prev_kv: true"),
            new Step("Range", "RANGE"),
            new Step("RangeStream", "RANGE"),
            new Step(
                    "Txn",
                    "success { request_put { key: 'key' value: 'VALUE' lease: 1 } } success { request_range { RANGE } }"),
            new Step(
                    "Watch",
                    "create_request { key: 'key' start_revision: REVISION prev_kv: true progress_notify: true }"),
            new Step("LeaseKeepAlive", "ID: 1"),
            new Step("LeaseTimeToLive", "ID: 1 keys: true"),
            new Step("LeaseLeases", ""),
            new Step("DeleteRange", "key: 'key' range_end: 'kez' prev_kv: true"),
            new Step("Lock", "name: 'lock' lease: 1"),
            new Step("Unlock", "key: 'lock/1'"),
            new Step("Campaign", "name: 'election' lease: 1 value: 'VALUE'"),
            new Step("Proclaim", LEADER_KEY + " value: 'VALUE'"),
            new Step("Leader", "name: 'election'"),
            new Step("Observe", "name: 'election'"),
            new Step("Resign", LEADER_KEY),
            new Step("LeaseRevoke", "ID: 1"),
            new Step("UserAdd", "name: 'user' password: 'secret'"),
            new Step("UserChangePassword", "name: 'user' password: 'other'"),
            new Step("RoleAdd", "name: 'role'"),
            new Step("RoleGrantPermission", "name: 'role' perm { key: 'VALUE' }"),
            new Step("UserGrantRole", "user: 'user' role: 'role'"),
            new Step("UserGet", "name: 'user'"),
            new Step("UserList", ""),
            new Step("RoleGet", "role: 'role'"),
            new Step("RoleList", ""),
            new Step("UserRevokeRole", "name: 'user' role: 'role'"),
            new Step("RoleRevokePermission", "role: 'role' key: 'VALUE'"),
            new Step("RoleDelete", "role: 'role'"),
            new Step("UserDelete", "name: 'user'"),
            new Step("AuthEnable", ""),
            new Step("Authenticate", "name: 'root' password: 'secret'"),
            new Step("AuthStatus", ""),
            new Step("AuthDisable", ""),
            new Step("MemberAdd", "peerURLs: 'PEER' isLearner: true"),
            new Step("MemberUpdate", "ID: LEARNER peerURLs: 'PEER'"),
            new Step("MemberPromote", "ID: LEARNER"),
            new Step("MemberList", "linearizable: true"),
            new Step("MemberRemove", "ID: LEARNER"),
            new Step("Alarm", ""),
            new Step("Status", ""),
            new Step("Hash", ""),
            new Step("HashKV", ""),
            new Step("Snapshot", ""),
            new Step("Compact", "revision: REVISION physical: true"),
            new Step("Defragment", ""),
            new Step("Downgrade", "action: VALIDATE version: '3.6'"),
            new Step("MoveLeader", "targetID: SUCCESSOR"));

    private AgeingRequests() {}

    /** A request that names a key, lease, member or user that does not exist, or none at all. */
    static Message invalid(Rpc<?, ?, ?> rpc) {
        Message.Builder request = rpc.request().newBuilderForType();
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.LONG) {
                request.setField(field, Long.MAX_VALUE);
            }
        }
        return request.build();
    }
}
