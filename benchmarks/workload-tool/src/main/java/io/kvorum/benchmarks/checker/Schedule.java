package io.kvorum.benchmarks.checker;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Progress;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Reads the calls and changes of a recording, and sorts them into the order in which the server executed them. */
final class Schedule {
    /** How much later than a call's response the recorder's watch may report a write that preceded it. */
    private static final long WATCH_DELAY_MICROS = 1_000_000;

    /** A request without a response yet, with what was known when it was sent. */
    private record Pending(RecordedCall call, long administrations) {}

    private record Ended(RecordedCall call, long revision, long micros) {}

    private record GrpcStream(Entry.Open open, Queue<Pending> pending, Map<Long, RecordedCall> subscriptions) {}

    private final RecordingReader reader;
    private final CheckResult result;
    private final List<Step> steps = new ArrayList<>();
    private final Map<Long, GrpcStream> streams = new LinkedHashMap<>();
    private final Queue<Ended> recentlyEnded = new ArrayDeque<>();
    private final RecordedCall none;
    private long position;
    private long lastChange;
    private long highestRevision;
    private long administrationsStarted;
    private long administrationsEnded;

    private Schedule(RecordingReader reader, CheckResult result) {
        this.reader = reader;
        this.result = result;
        none = new RecordedCall(reader, "", "", 0);
        highestRevision = reader.start().revision();
    }

    /** Reads from the end of the starting state. Counts the calls that get no step. */
    static List<Step> read(RecordingReader reader, CheckResult result) throws IOException {
        Schedule schedule = new Schedule(reader, result);
        schedule.readAll();
        schedule.steps.sort(Step.ORDER);
        return schedule.steps;
    }

    private void readAll() throws IOException {
        Progress progress = new Progress("Reading the recording", reader.size());
        position = reader.position();
        while (position < reader.size() && !result.revisionWentBack) {
            progress.update(position);
            reader.seek(position);
            Entry entry = reader.next();
            long next = reader.position();
            if (entry instanceof Entry.Change change) {
                change(change);
            } else if (entry instanceof Entry.Open open) {
                open(open);
            } else if (entry instanceof Entry.Request request && streams.containsKey(request.call())) {
                request(streams.get(request.call()), request.message());
            } else if (entry instanceof Entry.Response response && streams.containsKey(response.call())) {
                response(streams.get(response.call()), response);
            } else if (entry instanceof Entry.Close close && streams.containsKey(close.call())) {
                Status status = close.code().toStatus().withDescription(close.description());
                close(streams.remove(close.call()), status, close.micros());
            }
            position = next;
        }
        for (GrpcStream stream : streams.values()) {
            close(stream, Status.CANCELLED, 0);
        }
    }

    private void change(Entry.Change change) {
        steps.add(new Step(change.revision(), Step.Kind.CHANGE, position, none, position));
        lastChange = change.revision();
        highestRevision = Math.max(highestRevision, change.revision());
        while (!recentlyEnded.isEmpty() && recentlyEnded.element().revision() < change.revision()) {
            Ended ended = recentlyEnded.remove();
            ended.call().overlapsWrite |= change.micros() - ended.micros() < WATCH_DELAY_MICROS;
        }
    }

    private void open(Entry.Open open) {
        String method = open.method();
        if (Methods.find(method).isEmpty()) {
            result.skip("calls of methods that etcd does not have");
        } else if (method.startsWith("etcdserverpb.Cluster/") || method.startsWith("etcdserverpb.Maintenance/")) {
            result.skip("calls about members and maintenance, such as Status");
        } else if (method.startsWith(Methods.AUTH) && !usersAreKnown()) {
            result.skip("calls about users and roles, because the recording is incomplete");
        } else {
            streams.put(open.call(), new GrpcStream(open, new ArrayDeque<>(1), new LinkedHashMap<>()));
        }
    }

    /** Only a recording that has ended well shows that no user or role was changed outside the proxy. */
    private boolean usersAreKnown() {
        return reader.completeness() == Completeness.COMPLETE;
    }

    private void request(GrpcStream stream, ByteString message) {
        String user = usersAreKnown() ? stream.open().user() : Entry.ADMINISTRATOR;
        RecordedCall call = new RecordedCall(reader, user, stream.open().method(), position);
        try {
            if (Methods.request(call.method, message) instanceof WatchRequest watch && !watch.hasCreateRequest()) {
                return;
            }
        } catch (IllegalArgumentException malformed) {
            result.skip("malformed requests");
            return;
        }
        call.overlapsAdministration = administrationsStarted > administrationsEnded;
        administrationsStarted += call.isAdministration() ? 1 : 0;
        call.revision = highestRevision;
        stream.pending().add(new Pending(call, administrationsStarted));
    }

    private void response(GrpcStream stream, Entry.Response entry) {
        Message response = Methods.response(stream.open().method(), entry.message());
        long revision = Methods.revision(response);
        highestRevision = Math.max(highestRevision, revision);
        Pending pending = stream.pending().peek();
        if (response instanceof WatchResponse watch) {
            watchResponse(stream, watch);
        } else if (pending != null && stream.open().method().equals(Methods.OBSERVE)) {
            if (stream.subscriptions().put(0L, pending.call()) == null) {
                pending.call().revision = revision;
            }
            add(pending.call(), Step.Kind.OBSERVATION, revision);
        } else if (pending != null) {
            RecordedCall call = pending.call();
            call.responsePositions = Longs.concat(call.responsePositions, new long[] {position});
            if (!call.method.equals(Methods.RANGE_STREAM)) {
                complete(stream.pending().remove(), response, entry.micros());
            }
        }
    }

    private void watchResponse(GrpcStream stream, WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (response.getCreated() && !stream.pending().isEmpty()) {
            RecordedCall watch = end(stream.pending().remove());
            watch.revision = revision;
            add(watch, Step.Kind.WATCH_CREATED, revision);
            if (!response.getCanceled()) {
                stream.subscriptions().put(response.getWatchId(), watch);
            }
        } else if (response.getWatchId() == -1 && !response.getCanceled()) {
            stream.subscriptions().values().forEach(watch -> add(watch, Step.Kind.WATCH_RESPONSE, revision));
        } else if (stream.subscriptions().containsKey(response.getWatchId())) {
            RecordedCall watch = stream.subscriptions().get(response.getWatchId());
            List<Event> events = response.getEventsList();
            // At its first event, so that a later compaction cannot overtake the target's watcher.
            long first = events.isEmpty() ? revision : events.get(0).getKv().getModRevision();
            add(watch, Step.Kind.WATCH_RESPONSE, first);
            events.forEach(event ->
                    watch.revision = Math.max(watch.revision, event.getKv().getModRevision()));
            if (response.getCanceled()) {
                add(stream.subscriptions().remove(response.getWatchId()), Step.Kind.STREAM_END, lastChange);
            }
        }
    }

    private void add(RecordedCall call, Step.Kind kind, long revision) {
        call.revision = Math.max(call.revision, revision);
        steps.add(new Step(call.revision, kind, call.requestPosition, call, position));
    }

    private void close(GrpcStream stream, Status status, long micros) throws IOException {
        stream.subscriptions().values().forEach(call -> add(call, Step.Kind.STREAM_END, lastChange));
        boolean subscribes = stream.open().method().equals(Methods.WATCH)
                || stream.open().method().equals(Methods.OBSERVE);
        for (Pending pending : stream.pending()) {
            RecordedCall call = pending.call();
            if (status.isOk() && call.responsePositions.length > 0) {
                complete(pending, call.response(), micros);
            } else if (!subscribes && isRepeatable(status)) {
                call.status = status;
                complete(pending, ResponseHeader.getDefaultInstance(), micros);
            } else if (stream.subscriptions().isEmpty() || call.method.equals(Methods.WATCH)) {
                end(pending);
                result.skip("calls that were cancelled, timed out or got no response");
            }
        }
    }

    /** Whether an error follows from the request and the data, rather than from the state of the server or the network. */
    private static boolean isRepeatable(Status status) {
        String error = String.valueOf(status.getDescription());
        return switch (status.getCode()) {
            case INVALID_ARGUMENT, NOT_FOUND, ALREADY_EXISTS, PERMISSION_DENIED, FAILED_PRECONDITION, OUT_OF_RANGE ->
                !Endpoint.isStaleToken(error);
            case UNKNOWN ->
                error.startsWith("election: ")
                        || error.startsWith("etcdserver: requested lease not found")
                        || error.startsWith("etcdserver: permission denied");
            default -> false;
        };
    }

    private RecordedCall end(Pending pending) {
        RecordedCall call = pending.call();
        call.overlapsAdministration |= administrationsStarted > pending.administrations();
        call.overlapsWrite = highestRevision > call.revision;
        administrationsEnded += call.isAdministration() ? 1 : 0;
        return call;
    }

    private void complete(Pending pending, Message response, long micros) {
        RecordedCall call = end(pending);
        long revision = Methods.revision(response);
        // A compaction or a change to users is ordered after the calls that it overlaps, which may have preceded it.
        long order = call.isAdministration() ? position : call.requestPosition;
        Step.Kind kind = Step.Kind.CALL;
        if (!call.status.isOk() || !call.kind.hasExactRevision()) {
            boolean lock = call.kind == CallKind.LOCK && call.status.isOk();
            kind = lock ? Step.Kind.LOCK : kind;
            revision = lock ? call.revision : Math.max(revision, call.revision);
            recentlyEnded.add(new Ended(call, revision, micros));
        } else if (call.kind == CallKind.POSSIBLE_WRITE) {
            steps.add(new Step(revision, Step.Kind.POSSIBLE_WRITE, order, call, 0));
        } else if (call.kind == CallKind.WRITE && CallKind.changedKeys(response)) {
            if (revision <= call.revision) {
                result.revisionWentBack = true;
                return;
            }
            kind = Step.Kind.WRITE;
        }
        steps.add(new Step(revision, kind, order, call, 0));
    }
}
