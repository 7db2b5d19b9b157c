package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingException;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Loads the starting state of a recording into a target, through etcd's API. Values stay in the file until they are sent. */
public final class StartingState {
    /** Within etcd's default limits for a transaction. */
    private static final int BATCH_KEYS = 128;

    private static final int BATCH_BYTES = 1 << 20;

    /** @param creation whether this write only gives a key its create revision, and a later one its value */
    private record Write(long revision, long position, boolean creation) {}

    private final RecordingReader reader;
    private final List<Write> writes = new ArrayList<>();
    private final Set<Long> leases = new LinkedHashSet<>();
    private final Map<ByteString, Long> leasesByKey = new HashMap<>();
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
                if (kv.getLease() != 0) {
                    // The lease may have expired while the recorder was reading the keys.
                    state.leases.add(kv.getLease());
                    state.leasesByKey.put(kv.getKey(), kv.getLease());
                }
            } else if (entry instanceof Entry.Lease lease) {
                state.leases.add(lease.id());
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

    /** Returns the leases of a target that has just loaded this state. */
    public Leases leases() {
        return new Leases(leases, leasesByKey);
    }

    public boolean hasUsers() {
        return !users.isEmpty() || !roles.isEmpty();
    }

    /** Gives each recorded revision its own, so that all comparisons of revisions keep their results. Later ones must follow in order. */
    public Translation loadExactly(Endpoint target) throws IOException {
        Translation.Loaded loaded = load(target, true, Copy.ONLY);
        long offset = loaded.base() - loaded.start();
        // Clients use huge revisions to mean "no limit".
        return new Translation(Copy.ONLY, loaded, later -> later > Long.MAX_VALUE / 2 ? later : later + offset);
    }

    /**
     * Writes many keys in each revision, which is much faster.
     *
     * @param later returns the target's last revision at or before a recorded one after this state, or 0 if there is none yet
     */
    public Translation loadInBatches(Endpoint target, Copy copy, LongUnaryOperator later) throws IOException {
        return new Translation(copy, load(target, false, copy), later);
    }

    /** Grants the leases and writes the keys, in the order of their revisions. */
    private Translation.Loaded load(Endpoint target, boolean exact, Copy copy) throws IOException {
        leases.forEach(lease -> target.admin(copy.translate(Leases.grant(lease))));
        long resume = reader.position();
        long[] recorded = writes.stream().mapToLong(Write::revision).distinct().toArray();
        long[] loaded = new long[recorded.length];
        Map<ByteString, Long> versionOffsets = new HashMap<>();
        Progress progress = new Progress("Loading the starting state", recorded.length);
        Map<ByteString, PutRequest> batch = new LinkedHashMap<>();
        long batchBytes = 0;
        long revision = target.revision();
        int next = 0;
        for (int i = 0; i < recorded.length; i++) {
            List<PutRequest> puts = new ArrayList<>();
            for (; next < writes.size() && writes.get(next).revision() == recorded[i]; next++) {
                Write write = writes.get(next);
                KeyValue kv = reader.read(write.position(), Entry.Key.class).keyValue();
                // Locks and elections compare create revisions, and their keys have leases.
                boolean twice = kv.getCreateRevision() < kv.getModRevision() && (exact || kv.getLease() != 0);
                PutRequest.Builder put = PutRequest.newBuilder().setKey(kv.getKey());
                if (!write.creation()) {
                    puts.add(put.setValue(kv.getValue()).setLease(kv.getLease()).build());
                    long offset = kv.getVersion() - (twice ? 2 : 1);
                    if (offset > 0) {
                        versionOffsets.put(kv.getKey(), offset);
                    }
                } else if (twice) {
                    puts.add(put.build());
                }
            }
            long bytes = puts.stream().mapToLong(PutRequest::getSerializedSize).sum();
            boolean full = exact || batch.size() + puts.size() > BATCH_KEYS || batchBytes + bytes > BATCH_BYTES;
            if (full || puts.stream().anyMatch(put -> batch.containsKey(put.getKey()))) {
                revision = send(target, copy, batch, revision);
                batchBytes = 0;
            }
            puts.forEach(put -> batch.put(put.getKey(), put));
            batchBytes += bytes;
            loaded[i] = revision + (batch.isEmpty() ? 0 : 1);
            progress.update(i);
        }
        revision = send(target, copy, batch, revision);
        reader.seek(resume);
        return new Translation.Loaded(reader.start().revision(), revision, recorded, loaded, versionOffsets);
    }

    /** Empties a batch into one revision. Takes and returns the target's current revision. */
    private static long send(Endpoint target, Copy copy, Map<ByteString, PutRequest> batch, long revision) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        batch.values().forEach(put -> txn.addSuccessBuilder().setRequestPut(put));
        batch.clear();
        return txn.getSuccessCount() == 0 ? revision : Methods.revision(target.admin(copy.translate(txn.build())));
    }

    /** Adds the roles with their permissions in each copy, adds the users, and enables authentication if it was enabled. */
    public void loadUsers(Endpoint target, List<Copy> copies) {
        for (Entry.Role role : roles) {
            String name = role.role().getName().toStringUtf8();
            target.admin(AuthRoleAddRequest.newBuilder().setName(name));
            // The role root reports a permission for all keys that cannot be granted.
            for (Permission permission :
                    name.equals("root") ? List.<Permission>of() : role.role().getKeyPermissionList()) {
                var grant = AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(name)
                        .setPerm(permission);
                copies.forEach(copy -> target.admin(copy.translate(grant.build())));
            }
        }
        for (Entry.User user : users) {
            String name = user.user().getName().toStringUtf8();
            var add = AuthUserAddRequest.newBuilder().setName(name).setOptions(UserAddOptions.getDefaultInstance());
            target.admin(target.withPassword(add.build()));
            for (String role : user.user().getRolesList()) {
                target.admin(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role));
            }
        }
        if (authEnabled) {
            target.admin(AuthEnableRequest.newBuilder());
            target.forgetTokens();
        }
    }
}
