package io.kvorum.utl.inspect;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.lease.LeaseRecord;
import io.kvorum.state.origin.Origin;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.utl.source.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Rows, members, users and leases of a state. */
final class StateView {
    private final Source source;
    private final Lines lines;

    StateView(Source source, Lines lines) {
        this.source = source;
        this.lines = lines;
    }

    /** Prints the history: every key revision that has not been compacted. */
    void showRows(Span revisions, KeyFilter keys) {
        ReplicatedState state = source.state();
        try (RowCursor rows = state.storage().scan(EngineRows.KEYS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                long revision = rows.key().toByteBuffer().getLong();
                Bytes value = rows.value();
                ByteString row = UnsafeByteOperations.unsafeWrap(value.array(), value.offset(), value.length());
                if (revisions.contains(revision) && keys.contains(Rows.key(row))) {
                    show(revision, row);
                }
            }
        }
    }

    private void show(long revision, ByteString row) {
        if (Rows.isTombstone(row)) {
            lines.begin("deletion")
                    .number("revision", revision)
                    .bytes("key", Rows.key(row))
                    .end();
            return;
        }
        lines.begin("put")
                .number("revision", revision)
                .bytes("key", Rows.key(row))
                .bytes("value", Rows.value(row))
                .number("version", Rows.version(row))
                .number("createRevision", Rows.createRevision(row));
        if (Rows.lease(row) != 0) {
            lines.id("lease", Rows.lease(row));
        }
        lines.end();
    }

    void showMembers() {
        ClusterView cluster = source.state().cluster().view();
        for (Member member : cluster.members()) {
            lines.begin("member")
                    .id("id", member.getID())
                    .name("name", member.getName())
                    .texts("peerUrls", member.getPeerURLsList())
                    .texts("clientUrls", member.getClientURLsList())
                    .addIfTrue("learner", member.getIsLearner())
                    .end();
        }
        Origin.in(cluster.removed())
                .ifPresent(origin -> lines.begin("origin")
                        .text("fingerprint", origin.toString())
                        .end());
        Origin.excludedFrom(cluster.removed())
                .forEach(id -> lines.begin("removed").id("id", id.value()).end());
        for (AlarmMember alarm : cluster.alarms()) {
            lines.begin("alarm")
                    .id("member", alarm.getMemberID())
                    .text("alarm", alarm.getAlarm().name())
                    .end();
        }
    }

    void showUsers() {
        AuthView users = source.state().users().newest();
        for (User user : users.users().values()) {
            lines.begin("user")
                    .name("name", user.getName().toStringUtf8())
                    .texts("roles", List.copyOf(user.getRolesList()))
                    .addIfTrue("noPassword", user.getOptions().getNoPassword())
                    .end();
        }
        for (Role role : users.roles().values()) {
            if (role.getKeyPermissionCount() == 0) {
                lines.begin("role").name("name", role.getName().toStringUtf8()).end();
            }
            for (Permission permission : role.getKeyPermissionList()) {
                lines.begin("role")
                        .name("name", role.getName().toStringUtf8())
                        .text("permission", permission.getPermType().name())
                        .bytes("key", permission.getKey());
                if (!permission.getRangeEnd().isEmpty()) {
                    lines.bytes("rangeEnd", permission.getRangeEnd());
                }
                lines.end();
            }
        }
    }

    void showLeases(KeyFilter keys) {
        List<LeaseRecord> leases = new ArrayList<>(source.leases().unordered());
        leases.sort(Comparator.comparingLong(LeaseRecord::id));
        for (LeaseRecord lease : leases) {
            if (!keys.isGiven() || lease.keys().stream().anyMatch(keys::contains)) {
                lines.begin("lease")
                        .id("id", lease.id())
                        .number("seconds", lease.lifetimeSeconds())
                        .numberIfAny("remainingSeconds", lease.remainingSeconds())
                        .keys("keys", lease.keys())
                        .end();
            }
        }
    }
}
