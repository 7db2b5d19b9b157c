package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.v3electionpb.ProclaimResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Progress;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.LongStream;

/** Reads the calls and changes of a recording, and sorts them into the order in which the server executed them. */
final class Schedule {
    /** How much later than a call's response the recorder's watch may report a write that preceded it. */
    private static final long WATCH_DELAY_MICROS = 1_000_000;

    /** A request without a response yet, with what was known when it was sent. */
    private record Pending(Exchange exchange, long revision, long administrations) {}

    private record Ended(Exchange exchange, long revision, long micros) {}

    /** The steps so far of a watch or an observer. */
    private static final class Subscription {
        final Exchange exchange;
        long revision;

        Subscription(Exchange exchange, long revision) {
            this.exchange = exchange;
            this.revision = revision;
        }
    }

    private record Call(Entry.Open open, Queue<Pending> pending, Map<Long, Subscription> subscriptions) {}

    private final RecordingReader reader;
    private final Tally tally;
    private final List<Step> steps = new ArrayList<>();
    private final Map<Long, Call> calls = new LinkedHashMap<>();
    private final Queue<Ended> recentlyEnded = new ArrayDeque<>();
    private long position;
    private long highestRevision;
    private long administrationsStarted;
    private long administrationsEnded;

    private Schedule(RecordingReader reader, Tally tally) {
        this.reader = reader;
        this.tally = tally;
        highestRevision = reader.start().revision();
    }

    /** Reads from the end of the starting state. Counts the calls that get no step. */
    static List<Step> read(RecordingReader reader, Tally tally) throws IOException {
        Schedule schedule = new Schedule(reader, tally);
        schedule.readAll();
        schedule.steps.sort(Step.ORDER);
        return schedule.steps;
    }

    private void readAll() throws IOException {
        Progress progress = new Progress("Reading the recording", reader.size());
        for (position = reader.position();
                position < reader.size() && !tally.revisionWentBack;
                progress.update(position)) {
            reader.seek(position);
            Entry entry = reader.next();
            long next = reader.position();
            if (entry instanceof Entry.Change change) {
                change(change);
            } else if (entry instanceof Entry.Open open) {
                open(open);
            } else if (entry instanceof Entry.Request request && calls.containsKey(request.call())) {
                request(calls.get(request.call()), request.message());
            } else if (entry instanceof Entry.Response response && calls.containsKey(response.call())) {
                response(calls.get(response.call()), response);
            } else if (entry instanceof Entry.Close close && calls.containsKey(close.call())) {
                close(
                        calls.remove(close.call()),
                        close.code().toStatus().withDescription(close.description()),
                        close.micros());
            }
            position = next;
        }
        for (Call call : calls.values()) {
            close(call, Status.CANCELLED, 0);
        }
    }

    private void change(Entry.Change change) {
        steps.add(new Step(change.revision(), Step.Kind.CHANGE, position, Exchange.NONE, position));
        highestRevision = Math.max(highestRevision, change.revision());
        while (!recentlyEnded.isEmpty() && recentlyEnded.element().revision() < change.revision()) {
            Ended ended = recentlyEnded.remove();
            ended.exchange().overlapsWrite |= change.micros() - ended.micros() < WATCH_DELAY_MICROS;
        }
    }

    private void open(Entry.Open open) {
        String method = open.method();
        if (Methods.find(method).isEmpty()) {
            tally.skip("calls of methods that etcd does not have");
        } else if (method.startsWith("etcdserverpb.Cluster/") || method.startsWith("etcdserverpb.Maintenance/")) {
            tally.skip("calls about members and maintenance, such as Status");
        } else {
            calls.put(open.call(), new Call(open, new ArrayDeque<>(1), new LinkedHashMap<>()));
        }
    }

    private void request(Call call, ByteString message) {
        Exchange exchange = new Exchange(call.open().user(), call.open().method(), position);
        try {
            if (Methods.request(exchange.method, message) instanceof WatchRequest watch && !watch.hasCreateRequest()) {
                return;
            }
        } catch (IllegalArgumentException malformed) {
            tally.skip("malformed requests");
            return;
        }
        exchange.overlapsAdministration = administrationsStarted > administrationsEnded;
        administrationsStarted += exchange.isAdministration() ? 1 : 0;
        call.pending().add(new Pending(exchange, highestRevision, administrationsStarted));
    }

    private void response(Call call, Entry.Response entry) {
        Message response = Methods.response(call.open().method(), entry.message());
        long revision = Methods.revision(response);
        highestRevision = Math.max(highestRevision, revision);
        Pending pending = call.pending().peek();
        if (response instanceof WatchResponse watch) {
            watchResponse(call, watch);
        } else if (pending != null && call.open().method().equals(Methods.OBSERVE)) {
            Subscription observer =
                    call.subscriptions().computeIfAbsent(0L, id -> new Subscription(pending.exchange(), revision));
            add(observer, Step.Kind.OBSERVATION, revision);
        } else if (pending != null) {
            Exchange exchange = pending.exchange();
            exchange.responsePositions = LongStream.concat(
                            Arrays.stream(exchange.responsePositions), LongStream.of(position))
                    .toArray();
            if (!exchange.method.equals(Methods.RANGE_STREAM)) {
                complete(call.pending().remove(), response, entry.micros());
            }
        }
    }

    private void watchResponse(Call call, WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (response.getCreated() && !call.pending().isEmpty()) {
            Subscription watch = new Subscription(end(call.pending().remove()), revision);
            add(watch, Step.Kind.WATCH_CREATED, revision);
            if (!response.getCanceled()) {
                call.subscriptions().put(response.getWatchId(), watch);
            }
        } else if (response.getWatchId() == -1 && !response.getCanceled()) {
            call.subscriptions().values().forEach(watch -> add(watch, Step.Kind.WATCH_RESPONSE, revision));
        } else if (call.subscriptions().containsKey(response.getWatchId())) {
            Subscription watch = call.subscriptions().get(response.getWatchId());
            List<Event> events = response.getEventsList();
            // At its first event, so that a later compaction cannot overtake the target's watcher.
            add(
                    watch,
                    Step.Kind.WATCH_RESPONSE,
                    events.isEmpty() ? revision : events.get(0).getKv().getModRevision());
            events.forEach(event ->
                    watch.revision = Math.max(watch.revision, event.getKv().getModRevision()));
            if (response.getCanceled()) {
                add(call.subscriptions().remove(response.getWatchId()), Step.Kind.STREAM_END, 0);
            }
        }
    }

    private void add(Subscription subscription, Step.Kind kind, long revision) {
        subscription.revision = Math.max(subscription.revision, revision);
        steps.add(new Step(
                subscription.revision, kind, subscription.exchange.requestPosition, subscription.exchange, position));
    }

    private void close(Call call, Status status, long micros) throws IOException {
        call.subscriptions().values().forEach(subscription -> add(subscription, Step.Kind.STREAM_END, 0));
        boolean subscribes = call.open().method().equals(Methods.WATCH)
                || call.open().method().equals(Methods.OBSERVE);
        for (Pending pending : call.pending()) {
            Exchange exchange = pending.exchange();
            if (status.isOk() && exchange.responsePositions.length > 0) {
                complete(pending, exchange.response(reader), micros);
            } else if (!subscribes && isRepeatable(status)) {
                exchange.status = status;
                complete(pending, ResponseHeader.getDefaultInstance(), micros);
            } else if (call.subscriptions().isEmpty() || exchange.method.equals(Methods.WATCH)) {
                end(pending);
                tally.skip("calls that were cancelled, timed out or got no response");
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

    private Exchange end(Pending pending) {
        Exchange exchange = pending.exchange();
        exchange.overlapsAdministration |= administrationsStarted > pending.administrations();
        exchange.overlapsWrite = highestRevision > pending.revision();
        administrationsEnded += exchange.isAdministration() ? 1 : 0;
        return exchange;
    }

    private void complete(Pending pending, Message response, long micros) {
        Exchange exchange = end(pending);
        long revision = Methods.revision(response);
        // A compaction or a change to users is ordered after the calls that it overlaps, because they may have preceded
        // it.
        long order = exchange.isAdministration() ? position : exchange.requestPosition;
        Step.Kind kind = Step.Kind.CALL;
        if (!exchange.status.isOk() || !exchange.hasExactRevision()) {
            boolean lock = exchange.isLock() && exchange.status.isOk();
            kind = lock ? Step.Kind.LOCK : kind;
            revision = lock ? pending.revision() : Math.max(revision, pending.revision());
            recentlyEnded.add(new Ended(exchange, revision, micros));
        } else if (exchange.isPossibleWrite()) {
            steps.add(new Step(revision, Step.Kind.POSSIBLE_WRITE, order, exchange, 0));
        } else if (Messages.parts(response).anyMatch(Schedule::wrote)) {
            if (revision <= pending.revision()) {
                tally.revisionWentBack = true;
                return;
            }
            kind = Step.Kind.WRITE;
        }
        steps.add(new Step(revision, kind, order, exchange, 0));
    }

    private static boolean wrote(Message response) {
        return response instanceof PutResponse
                || response instanceof ProclaimResponse
                || (response instanceof DeleteRangeResponse deletion && deletion.getDeleted() > 0);
    }
}
