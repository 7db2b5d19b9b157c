package io.kvorum.benchmarks.recorder;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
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

/** Copies a server's keys, leases, roles and users into a recording. */
final class StateReader {
    private static final int PAGE_BYTES = 4 << 20;
    private static final long MAX_PAGE_KEYS = 10_000;

    private final Endpoint source;
    private final RecordingWriter writer;

    StateReader(Endpoint source, RecordingWriter writer) {
        this.source = source;
        this.writer = writer;
    }

    void copy(long revision) throws IOException {
        copyKeys(revision);
        var leases = (LeaseLeasesResponse) source.admin(Methods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
        for (LeaseStatus lease : leases.getLeasesList()) {
            Message request =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build();
            long ttl = ((LeaseTimeToLiveResponse) source.admin(Methods.LEASE_TIME_TO_LIVE, request)).getGrantedTTL();
            if (ttl > 0) {
                writer.append(new Entry.Lease(lease.getID(), ttl));
            }
        }
        for (String name : source.roles()) {
            var role = (AuthRoleGetResponse) source.admin(
                    Methods.AUTH + "RoleGet",
                    AuthRoleGetRequest.newBuilder().setRole(name).build());
            writer.append(new Entry.Role(Role.newBuilder()
                    .setName(ByteString.copyFromUtf8(name))
                    .addAllKeyPermission(role.getPermList())
                    .build()));
        }
        for (String name : source.users()) {
            var user = (AuthUserGetResponse) source.admin(
                    Methods.AUTH + "UserGet",
                    AuthUserGetRequest.newBuilder().setName(name).build());
            writer.append(new Entry.User(User.newBuilder()
                    .setName(ByteString.copyFromUtf8(name))
                    .addAllRoles(user.getRolesList())
                    .build()));
        }
        writer.append(new Entry.StateEnd(source.authEnabled()));
        writer.flush();
    }

    private void copyKeys(long revision) throws IOException {
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(Endpoint.ALL_KEYS)
                .setRangeEnd(Endpoint.ALL_KEYS)
                .setRevision(revision)
                .setLimit(16);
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
            return (RangeResponse) source.admin(Methods.RANGE, request.build());
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                throw new IllegalStateException(
                        "the server compacted the starting state while it was being saved; try again", failure);
            }
            throw failure;
        }
    }
}
