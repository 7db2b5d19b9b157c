package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.benchmarks.endpoint.Progress;
import io.kvorum.benchmarks.endpoint.StartingState;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A recording, and what a replay must know of a call before it has read the response. The index is built in one pass, which also finds
 * damage before anything is sent. It serves any number of replays, one at a time.
 */
public final class RecordingIndex implements Closeable {
    private static final int CONNECTIONS_MAX = 1_000;
    private static final int CAUSE = 0;
    private static final int POSITION = 1;

    /** These describe the recorded server or client, not the request. If such a call was applied, its change is replayed instead. */
    static final Set<Code> NOT_REPRODUCIBLE = Set.of(
            Code.CANCELLED,
            Code.DEADLINE_EXCEEDED,
            Code.UNAVAILABLE,
            Code.UNAUTHENTICATED,
            Code.RESOURCE_EXHAUSTED,
            Code.INTERNAL,
            Code.UNIMPLEMENTED);

    private record OpenCall(String method, CallKind kind, long revisionBefore) {}

    final RecordingReader reader;
    final StartingState state;
    private final long firstPosition;
    private final LongTable revisions;
    private final Map<Long, OpenCall> open = new HashMap<>();
    private final Set<Long> skipped = new HashSet<>();
    private final Map<Long, Long> grantedLeases = new HashMap<>();
    private final Map<ByteString, Long> lockLeases = new HashMap<>();
    private final Map<Integer, Integer> connections = new HashMap<>();
    long lastRevision;
    long lastMicros;

    /** @param reader newly opened; the caller closes it */
    public RecordingIndex(RecordingReader reader) throws IOException {
        this.reader = reader;
        state = StartingState.read(reader);
        firstPosition = reader.position();
        lastRevision = reader.start().revision();
        revisions = new LongTable(lastRevision + 1, 2);
        Progress progress = new Progress("Reading the recording", reader.size());
        long position = firstPosition;
        for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
            add(entry, position);
            lastMicros = Math.max(lastMicros, micros(entry));
            position = reader.position();
            progress.update(position);
        }
    }

    private void add(Entry entry, long position) {
        if (entry instanceof Entry.Open call) {
            open.put(call.call(), new OpenCall(call.method(), CallKind.of(call.method()), lastRevision));
            connections.putIfAbsent(call.connection(), connections.size());
        } else if (entry instanceof Entry.Request request) {
            OpenCall call = open.get(request.call());
            if (call != null && call.kind() == CallKind.LOCK) {
                Map.Entry<ByteString, Long> lock = lockKey(Methods.request(call.method(), request.message()));
                lockLeases.put(lock.getKey(), lock.getValue());
            }
        } else if (entry instanceof Entry.Response response) {
            OpenCall call = open.get(response.call());
            if (call != null && (call.kind().writes() || call.method().equals(Methods.LEASE_GRANT))) {
                open.remove(response.call());
                addResponse(response.call(), call, Methods.response(call.method(), response.message()));
            }
        } else if (entry instanceof Entry.Close close) {
            OpenCall call = open.remove(close.call());
            if (call != null && !isReproducible(call, close.code())) {
                skipped.add(close.call());
            }
        } else if (entry instanceof Entry.Change change) {
            lastRevision = change.revision();
            revisions.set(lastRevision, POSITION, position);
        }
    }

    private void addResponse(long number, OpenCall call, Message response) {
        long revision = Methods.revision(response);
        if (response instanceof LeaseGrantResponse grant) {
            grantedLeases.put(number, grant.getID());
        } else if (revision > call.revisionBefore()
                && CallKind.changedKeys(response)
                && (call.kind() == CallKind.WRITE || cause(revision) < 0)) {
            revisions.set(revision, CAUSE, number + 1);
        }
    }

    private static boolean isReproducible(OpenCall call, Code code) {
        if (call.kind() == CallKind.STREAM || call.kind() == CallKind.LOCK) {
            return code != Code.UNAUTHENTICATED;
        }
        // The recording has no passwords, so it has no wrong ones either.
        return !NOT_REPRODUCIBLE.contains(code)
                && !(call.method().equals(Methods.AUTHENTICATE) && code == Code.INVALID_ARGUMENT);
    }

    /** Returns the key that the server creates for a request to lock or campaign, with its lease. */
    static Map.Entry<ByteString, Long> lockKey(Message request) {
        ByteString name = request instanceof LockRequest lock ? lock.getName() : ((CampaignRequest) request).getName();
        long lease = request instanceof LockRequest lock ? lock.getLease() : ((CampaignRequest) request).getLease();
        return Map.entry(name.concat(ByteString.copyFromUtf8("/" + Long.toString(lease, 16))), lease);
    }

    void rewind() throws IOException {
        reader.seek(firstPosition);
    }

    /** The number of connections that a replay needs. */
    int connections(int copies) {
        return (int) Math.min(CONNECTIONS_MAX, (long) Math.max(1, connections.size()) * copies);
    }

    /** Numbers the recorded connections without gaps. */
    int connection(int recorded) {
        return connections.getOrDefault(recorded, 0);
    }

    /** Returns when the replay acts on an entry; 0 if it does so at once. */
    static long micros(Entry entry) {
        if (entry instanceof Entry.Request request) {
            return request.micros();
        } else if (entry instanceof Entry.Close close) {
            return close.micros();
        }
        return entry instanceof Entry.Change change ? change.micros() : 0;
    }

    /** Returns the call whose response reports a revision as its own, or -1. */
    long cause(long revision) {
        return revisions.get(revision, CAUSE) - 1;
    }

    boolean hasChange(long revision) {
        return revisions.get(revision, POSITION) > 0;
    }

    /** Leaves the reader where it was. */
    Entry.Change change(long revision) throws IOException {
        long resume = reader.position();
        Entry.Change change = reader.read(revisions.get(revision, POSITION), Entry.Change.class);
        reader.seek(resume);
        return change;
    }

    boolean isSkipped(long call) {
        return skipped.contains(call);
    }

    /** Returns 0 unless the call granted a lease. */
    long grantedLease(long call) {
        return grantedLeases.getOrDefault(call, 0L);
    }

    /** Returns 0 unless the server created the key for a lock or an election. Such a key ends with its lease's ID. */
    long leaseInKey(ByteString key) {
        return lockLeases.isEmpty() ? 0 : lockLeases.getOrDefault(key, 0L);
    }

    @Override
    public void close() throws IOException {
        revisions.close();
    }
}
