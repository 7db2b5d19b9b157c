package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingException;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Loads the starting state of a recording into a target, through etcd's API. Values stay in the file until they are sent. */
public final class StartingState {
    /** Within etcd's default limits for a transaction. */
    private static final int BATCH_KEYS = 128;

    private static final int BATCH_BYTES = 1 << 20;

    /** @param creation whether this write only gives a key its create revision, and a later one its value */
    private record Write(long revision, long position, boolean creation) {}

    private final RecordingReader reader;
    private final List<Write> writes = new ArrayList<>();
    private final List<Entry.Lease> leases = new ArrayList<>();
    private final List<Entry.Role> roles = new ArrayList<>();
    private final List<Entry.User> users = new ArrayList<>();
    private boolean authEnabled;

    private StartingState(RecordingReader reader) {
        this.reader = reader;
    }

    /** Indexes the starting state of a newly opened recording, and leaves the reader at the first entry after it. */
    public static StartingState read(RecordingReader reader) throws IOException {
        StartingState state = new StartingState(reader);
        Progress progress = new Progress("Reading the recording", reader.size());
        while (true) {
            long position = reader.position();
            progress.update(position);
            Entry entry = reader.next();
            if (entry instanceof Entry.Key key) {
                KeyValue kv = key.keyValue();
                state.writes.add(new Write(kv.getModRevision(), position, false));
                if (kv.getCreateRevision() < kv.getModRevision()) {
                    state.writes.add(new Write(kv.getCreateRevision(), position, true));
                }
            } else if (entry instanceof Entry.Lease lease) {
                state.leases.add(lease);
            } else if (entry instanceof Entry.Role role) {
                state.roles.add(role);
            } else if (entry instanceof Entry.User user) {
                state.users.add(user);
            } else if (entry instanceof Entry.StateEnd end) {
                state.authEnabled = end.authEnabled();
                state.writes.sort(Comparator.comparingLong(Write::revision));
                return state;
            } else {
                throw new RecordingException(reader.path() + " ends within its starting state; record again");
            }
        }
    }

    public List<Entry.Lease> leases() {
        return List.copyOf(leases);
    }

    public boolean hasUsers() {
        return !users.isEmpty() || !roles.isEmpty();
    }

    /**
     * Grants the leases and writes the keys, in the order of their revisions.
     *
     * @param exact whether each recorded revision gets its own, so that all comparisons of revisions keep their results. Otherwise
     *     keys are written in batches, which is much faster
     * @param adapt may change each {@link Entry.Key} and {@link Entry.Lease}
     */
    public RevisionMap loadKeys(Endpoint target, boolean exact, UnaryOperator<Entry> adapt) throws IOException {
        Set<Long> granted = new HashSet<>(Set.of(0L));
        for (Entry.Lease lease : leases) {
            grant(target, (Entry.Lease) adapt.apply(lease), granted);
        }
        long resume = reader.position();
        long[] recorded = writes.stream().mapToLong(Write::revision).distinct().toArray();
        long[] loaded = new long[recorded.length];
        Map<ByteString, Long> versionOffsets = new HashMap<>();
        Progress progress = new Progress("Loading the starting state", recorded.length);
        Batch batch = new Batch(target, loaded);
        int next = 0;
        for (int i = 0; i < recorded.length; i++) {
            List<PutRequest> puts = new ArrayList<>();
            for (; next < writes.size() && writes.get(next).revision() == recorded[i]; next++) {
                Write write = writes.get(next);
                KeyValue kv = ((Entry.Key) adapt.apply(reader.read(write.position(), Entry.Key.class))).keyValue();
                // Locks and elections compare create revisions, and their keys have leases.
                boolean twice = kv.getCreateRevision() < kv.getModRevision() && (exact || kv.getLease() != 0);
                PutRequest.Builder put = PutRequest.newBuilder().setKey(kv.getKey());
                if (!write.creation()) {
                    // The lease may have expired while the recorder was reading the keys.
                    grant(target, new Entry.Lease(kv.getLease(), TimeUnit.DAYS.toSeconds(365)), granted);
                    puts.add(put.setValue(kv.getValue()).setLease(kv.getLease()).build());
                    long offset = kv.getVersion() - (twice ? 2 : 1);
                    if (offset > 0) {
                        versionOffsets.put(kv.getKey(), offset);
                    }
                } else if (twice) {
                    puts.add(put.build());
                }
            }
            if (exact || !batch.fits(puts)) {
                batch.send(i);
            }
            batch.add(puts);
            progress.update(i);
        }
        batch.send(recorded.length);
        reader.seek(resume);
        return new RevisionMap(reader.start().revision(), batch.revision, recorded, loaded, versionOffsets);
    }

    private static void grant(Endpoint target, Entry.Lease lease, Set<Long> granted) {
        if (granted.add(lease.id())) {
            target.admin(
                    Methods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder()
                            .setID(lease.id())
                            .setTTL(lease.ttlSeconds())
                            .build());
        }
    }

    /**
     * Adds the roles and users, and enables authentication if it was enabled.
     *
     * @param adapt may change each {@link Entry.Role}
     */
    public void loadUsers(Endpoint target, UnaryOperator<Entry> adapt) {
        if (hasUsers()) {
            target.requireNoUsers();
        }
        for (Entry.Role recorded : roles) {
            var role = ((Entry.Role) adapt.apply(recorded)).role();
            String name = role.getName().toStringUtf8();
            target.admin(
                    Methods.AUTH + "RoleAdd",
                    AuthRoleAddRequest.newBuilder().setName(name).build());
            // The role root reports a permission for all keys that cannot be granted.
            for (Permission permission : name.equals("root") ? List.<Permission>of() : role.getKeyPermissionList()) {
                target.admin(
                        Methods.AUTH + "RoleGrantPermission",
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName(name)
                                .setPerm(permission)
                                .build());
            }
        }
        for (Entry.User user : users) {
            String name = user.user().getName().toStringUtf8();
            target.admin(
                    Methods.AUTH + "UserAdd",
                    target.withPassword(AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setOptions(UserAddOptions.getDefaultInstance())
                            .build()));
            for (String role : user.user().getRolesList()) {
                target.admin(
                        Methods.AUTH + "UserGrantRole",
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser(name)
                                .setRole(role)
                                .build());
            }
        }
        if (authEnabled) {
            target.admin(Methods.AUTH + "AuthEnable", AuthEnableRequest.getDefaultInstance());
            target.forgetTokens();
        }
    }

    /** The puts of consecutive recorded revisions, which become one revision on the target. */
    private static final class Batch {
        private final Endpoint target;
        private final long[] loaded;
        private final Map<ByteString, PutRequest> puts = new LinkedHashMap<>();
        private long bytes;
        private int first;
        private long revision;

        Batch(Endpoint target, long[] loaded) {
            this.target = target;
            this.loaded = loaded;
            revision = target.revision();
        }

        boolean fits(List<PutRequest> more) {
            return puts.size() + more.size() <= BATCH_KEYS
                    && bytes + size(more) <= BATCH_BYTES
                    && more.stream().noneMatch(put -> puts.containsKey(put.getKey()));
        }

        void add(List<PutRequest> more) {
            more.forEach(put -> puts.put(put.getKey(), put));
            bytes += size(more);
        }

        private static long size(List<PutRequest> puts) {
            return puts.stream().mapToLong(PutRequest::getSerializedSize).sum();
        }

        /** @param end the index of the first recorded revision that is not in this batch */
        void send(int end) {
            if (!puts.isEmpty()) {
                TxnRequest.Builder txn = TxnRequest.newBuilder();
                puts.values().forEach(put -> txn.addSuccessBuilder().setRequestPut(put));
                revision = Methods.revision(target.admin(Methods.TXN, txn.build()));
            }
            Arrays.fill(loaded, first, end, revision);
            first = end;
            puts.clear();
            bytes = 0;
        }
    }
}
