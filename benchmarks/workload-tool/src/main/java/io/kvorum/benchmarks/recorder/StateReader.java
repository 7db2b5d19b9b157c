package io.kvorum.benchmarks.recorder;

import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetResponse;
import io.kvorum.api.etcdserverpb.LeaseStatus;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Progress;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Copies a server's keys, leases, roles and users into a recording. */
final class StateReader {
    private static final int PAGE_BYTES = 4 << 20;
    private static final long MAX_PAGE_KEYS = 10_000;

    private final Endpoint source;

    /** The roles, the users and whether authentication is enabled, as entries; and the revision of all these. */
    private record Users(List<Entry> entries, long revision) {}

    private final Users atStart;

    StateReader(Endpoint source) {
        this.source = source;
        atStart = readUsers();
    }

    void copy(long revision, RecordingWriter writer) throws IOException {
        copyKeys(revision, writer);
        for (LeaseStatus lease : source.leases()) {
            var request = LeaseTimeToLiveRequest.newBuilder().setID(lease.getID());
            long ttl = ((LeaseTimeToLiveResponse) source.admin(request)).getGrantedTTL();
            if (ttl > 0) {
                writer.append(new Entry.Lease(lease.getID(), ttl));
            }
        }
        for (Entry entry : atStart.entries()) {
            writer.append(entry);
        }
        writer.flush();
    }

    /** Whether users or roles have changed more than successful calls of these methods explain. No watch reports such changes. */
    boolean usersChangedBeyond(Multiset<String> recorded) {
        try {
            Users now = readUsers();
            // Enabling authentication does not count as a revision.
            int explained = recorded.size() - recorded.count(Methods.AUTH + "AuthEnable");
            return recorded.isEmpty() ? !now.equals(atStart) : now.revision() - atStart.revision() > explained;
        } catch (StatusRuntimeException refused) {
            // A recorded call may have locked the recorder out.
            return recorded.isEmpty();
        }
    }

    private Users readUsers() {
        var status = source.authStatus();
        List<Entry> entries = new ArrayList<>();
        for (String name : source.roles()) {
            var found = (AuthRoleGetResponse)
                    source.admin(AuthRoleGetRequest.newBuilder().setRole(name));
            Role.Builder role = Role.newBuilder().setName(ByteString.copyFromUtf8(name));
            entries.add(
                    new Entry.Role(role.addAllKeyPermission(found.getPermList()).build()));
        }
        for (String name : source.users()) {
            var found = (AuthUserGetResponse)
                    source.admin(AuthUserGetRequest.newBuilder().setName(name));
            User.Builder user = User.newBuilder().setName(ByteString.copyFromUtf8(name));
            entries.add(new Entry.User(user.addAllRoles(found.getRolesList()).build()));
        }
        entries.add(new Entry.StateEnd(status.getEnabled()));
        return new Users(entries, status.getAuthRevision());
    }

    private void copyKeys(long revision, RecordingWriter writer) throws IOException {
        RangeRequest.Builder request = Endpoint.allKeys().setRevision(revision).setLimit(16);
        RangeResponse page = read(request);
        long total = page.getCount();
        Progress progress = new Progress("Saving the starting state", total);
        while (true) {
            for (KeyValue key : page.getKvsList()) {
                writer.append(new Entry.Key(key));
            }
            if (!page.getMore()) {
                return;
            }
            progress.update(total - page.getCount());
            long fitting = request.getLimit() * PAGE_BYTES / page.getSerializedSize() + 1;
            request.setLimit(Math.min(Math.min(fitting, 2 * request.getLimit()), MAX_PAGE_KEYS));
            page = read(
                    request.setKey(page.getKvs(page.getKvsCount() - 1).getKey().concat(Endpoint.ALL_KEYS)));
        }
    }

    private RangeResponse read(RangeRequest.Builder request) {
        try {
            return source.range(request);
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                throw new IllegalStateException(
                        "the server compacted the starting state while it was being saved; try again", failure);
            }
            throw failure;
        }
    }
}
