package io.kvorum.examples.queue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.Stages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A work queue. A job is one key, either {@code queue/ready/ID} or {@code queue/taken/DEADLINE-REVISION/ID}, and a transaction moves it
 * from one to the other. No job is kept in memory, so any member can serve any call. All code runs on the service's thread.
 */
final class QueueService implements Service {
    private static final String READY = "queue/ready/";
    private static final String READY_END = "queue/ready0";
    private static final String TAKEN = "queue/taken/";

    private final ServiceContext context;
    private final Kv kv;
    private long sequence;

    QueueService(ServiceContext context) {
        this.context = context;
        this.kv = context.services().find(Kv.class).orElseThrow();
        context.repeatWhileResponsible(Duration.ofSeconds(1), this::reap);
    }

    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var queue = new RpcService<>(QueueProto.getDescriptor().findServiceByName("Queue"), QueueService.class);
        var add = AddRequest.getDefaultInstance();
        var take = TakeRequest.getDefaultInstance();
        var done = AcknowledgeRequest.getDefaultInstance();
        var follow = FollowRequest.getDefaultInstance();
        return List.of(
                queue.unary("Add", Need.KEYS, add, Stages.unary(QueueService::add), "queue/add"),
                queue.unary("Take", Need.KEYS, take, Stages.unary(QueueService::take), "queue/take"),
                queue.unary("Acknowledge", Need.KEYS, done, Stages.unary(QueueService::finish), "queue/acknowledge"),
                queue.serverStream("Follow", Need.KEYS, follow, QueueService::follow, "queue/follow"));
    }

    // region add
    private CompletionStage<Job> add(RequestContext call, AddRequest request) {
        // IDs sort by the time of their creation. The random part keeps those of different members apart.
        sequence = Math.max(sequence + 1, now() * 1000);
        String id = hex(sequence) + hex(context.runtime().secureRandom().nextLong());
        Job job = Job.newBuilder().setId(id).setPayload(request.getPayload()).build();
        var put = PutRequest.newBuilder().setKey(bytes(READY + id)).setValue(request.getPayload());
        return Stages.call(kv::put, call, put.build()).thenApply(stored -> job);
    }
    // endregion

    private CompletionStage<Delivery> take(RequestContext call, TakeRequest request) {
        var given = request.getTimeout();
        double seconds = request.hasTimeout() ? given.getSeconds() + given.getNanos() / 1e9 : 30;
        if (seconds < 0.001 || seconds > 86_400) {
            throw KvorumException.withText(StatusCode.INVALID_ARGUMENT, "the timeout must be from 0.001s to 86400s");
        }
        return readFirst(call, READY, READY_END).thenCompose(found -> {
            if (call.cancelled()) {
                throw ErrorCode.CONTEXT_CANCELED.exception();
            } else if (found.count() == 0) {
                return awaitJob(call, found.header().revision() + 1).thenCompose(ready -> take(call, request));
            }
            KeyValue row = found.toMessage().getKvs(0);
            Delivery delivery = delivery(row, now() + Math.round(seconds * 1000));
            // If another worker was faster, nothing was written, so the call may try again.
            return move(call, row, TAKEN + delivery.getReceipt())
                    .thenCompose(moved -> moved ? CompletableFuture.completedFuture(delivery) : take(call, request));
        });
    }

    /** The revision makes the receipt differ from those of the job's other deliveries. */
    private static Delivery delivery(KeyValue row, long deadline) {
        Job job = job(row);
        int nanos = (int) (deadline % 1000) * 1_000_000;
        return Delivery.newBuilder()
                .setJob(job)
                .setReceipt(hex(deadline) + "-" + row.getModRevision() + "/" + job.getId())
                .setDeadline(Timestamp.newBuilder().setSeconds(deadline / 1000).setNanos(nanos))
                .build();
    }

    /** Completes when the next job becomes ready. If the call is cancelled, the server closes the watch. */
    private CompletionStage<Void> awaitJob(RequestContext call, long revision) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        Consumer<WatchAnswer> wake = response -> {
            if (!ready.isDone() && newJobs(response).getJobsCount() > 0) {
                ready.complete(null);
            }
        };
        WatchStream watch = watchReady(call, revision, Sink.of(wake, () -> {}, ready::completeExceptionally));
        return ready.thenRun(watch::close);
    }

    private CompletionStage<AcknowledgeResponse> finish(RequestContext call, AcknowledgeRequest request) {
        var delete = DeleteRangeRequest.newBuilder().setKey(bytes(TAKEN + request.getReceipt()));
        var response = AcknowledgeResponse.newBuilder();
        return Stages.call(kv::deleteRange, call, delete.build())
                .thenApply(result -> response.setAccepted(result.deleted() == 1).build());
    }

    private void follow(RequestContext call, FollowRequest request, Sink<FollowResponse> sink) {
        watchReady(call, Math.max(0, request.getStartRevision()), sink.mapping(QueueService::newJobs));
    }

    private WatchStream watchReady(RequestContext call, long revision, Sink<WatchAnswer> sink) {
        var create = WatchCreateRequest.newBuilder()
                .setKey(bytes(READY))
                .setRangeEnd(bytes(READY_END))
                .setStartRevision(revision)
                .addFilters(WatchCreateRequest.FilterType.NODELETE);
        WatchStream watch = context.services().find(Watch.class).orElseThrow().open(call, sink);
        watch.request(WatchRequest.newBuilder().setCreateRequest(create).build());
        return watch;
    }

    /** A watch reports a compaction or a missing permission in a response. The exception passes that on to the caller. */
    private static FollowResponse newJobs(WatchAnswer response) {
        if (response.compactRevision() > 0) {
            String text = "the history is compacted; start at revision " + response.compactRevision() + " or later";
            throw KvorumException.withText(StatusCode.OUT_OF_RANGE, text);
        } else if (response.canceled()) {
            throw KvorumException.withText(StatusCode.PERMISSION_DENIED, response.cancelReason());
        }
        FollowResponse.Builder jobs = FollowResponse.newBuilder();
        for (Event event : response.toMessage().getEventsList()) {
            jobs.addJobs(job(event.getKv())).setRevision(event.getKv().getModRevision());
        }
        return jobs.build();
    }

    /** Makes the overdue jobs ready again, one at a time. After an error, the timer tries again. */
    private CompletionStage<Void> reap() {
        RequestContext own = context.ownContext();
        return readFirst(own, TAKEN, TAKEN + hex(now())).thenCompose(overdue -> {
            if (overdue.count() == 0) {
                return CompletableFuture.completedFuture(null);
            }
            KeyValue row = overdue.toMessage().getKvs(0);
            return move(own, row, READY + job(row).getId()).thenCompose(moved -> reap());
        });
    }

    /** Moves a job unless it has changed since it was read, so two workers, or two reapers, cannot both move it. */
    private CompletionStage<Boolean> move(RequestContext call, KeyValue row, String key) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(row.getKey())
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(row.getModRevision());
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(row.getKey());
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(bytes(key)).setValue(row.getValue());
        return Stages.call(kv::txn, call, txn.build()).thenApply(TxnAnswer::succeeded);
    }

    private CompletionStage<RangeAnswer> readFirst(RequestContext call, String from, String to) {
        var range = RangeRequest.newBuilder().setKey(bytes(from)).setRangeEnd(bytes(to));
        return Stages.call(kv::range, call, range.setLimit(1).build());
    }

    private static Job job(KeyValue row) {
        String key = row.getKey().toStringUtf8();
        String id = key.substring(key.lastIndexOf('/') + 1);
        return Job.newBuilder().setId(id).setPayload(row.getValue()).build();
    }

    private long now() {
        return context.runtime().clock().wallMilliseconds();
    }

    /** Has a fixed width, so that keys sort like their numbers. */
    private static String hex(long number) {
        return "%016x".formatted(number);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
