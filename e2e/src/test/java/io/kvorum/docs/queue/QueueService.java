package io.kvorum.docs.queue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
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
import java.time.Duration;
import java.util.List;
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
    private boolean leader;
    private boolean reaping;

    // region start
    QueueService(ServiceContext context) {
        this.context = context;
        this.kv = context.services().find(Kv.class).orElseThrow();
        context.onLeadership(leading -> leader = leading);
        context.repeat(Duration.ofSeconds(1), () -> {
            if (!reaping) {
                reap();
            }
        });
    }
    // endregion

    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var queue = new RpcService<>(QueueProto.getDescriptor().findServiceByName("Queue"), QueueService.class);
        var acknowledge = AcknowledgeRequest.getDefaultInstance();
        var follow = FollowRequest.getDefaultInstance();
        return List.of(
                queue.unary("Add", Need.KEYS, AddRequest.getDefaultInstance(), QueueService::add, "queue/add"),
                queue.unary("Take", Need.KEYS, TakeRequest.getDefaultInstance(), QueueService::take, "queue/take"),
                queue.unary("Acknowledge", Need.KEYS, acknowledge, QueueService::acknowledge, "queue/acknowledge"),
                queue.serverStream("Follow", Need.KEYS, follow, QueueService::follow, "queue/follow"));
    }

    // region add
    private void add(RequestContext call, AddRequest request, Reply<Job> reply) {
        // IDs sort by the time of their creation. The random part keeps those of different members apart.
        sequence = Math.max(sequence + 1, now() * 1000);
        String id = hex(sequence) + hex(context.runtime().secureRandom().nextLong());
        Job job = Job.newBuilder().setId(id).setPayload(request.getPayload()).build();
        var put = PutRequest.newBuilder().setKey(bytes(READY + id)).setValue(request.getPayload());
        kv.put(call, put.build(), reply.from(stored -> job));
    }
    // endregion

    private void take(RequestContext call, TakeRequest request, Reply<Delivery> reply) {
        var given = request.getTimeout();
        double seconds = request.hasTimeout() ? given.getSeconds() + given.getNanos() / 1e9 : 30;
        if (seconds < 0.001 || seconds > 86_400) {
            throw KvorumException.withText(StatusCode.INVALID_ARGUMENT, "the timeout must be from 0.001s to 86400s");
        }
        Runnable retry = () -> take(call, request, reply);
        readFirst(call, READY, READY_END, reply::fail, found -> {
            if (call.cancelled()) {
                reply.fail(ErrorCode.CONTEXT_CANCELED.exception());
            } else if (found.count() == 0) {
                new Waiter(call, found.header().revision() + 1, retry, reply::fail);
            } else {
                KeyValue row = found.toMessage().getKvs(0);
                Delivery delivery = delivery(row, now() + Math.round(seconds * 1000));
                Consumer<TxnAnswer> respond = moved -> {
                    if (moved.succeeded()) {
                        reply.complete(delivery);
                    } else {
                        retry.run(); // Another worker was faster, and nothing was written.
                    }
                };
                move(call, row, TAKEN + delivery.getReceipt(), Reply.of(respond, reply::fail));
            }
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

    // region wait
    /** Runs an action when the next job becomes ready. If the call is cancelled, the server closes the watch. */
    private final class Waiter {
        private final WatchStream watch;
        private boolean woken;

        Waiter(RequestContext call, long revision, Runnable action, Consumer<KvorumException> fail) {
            // Closing the watch fails its sink, which must not fail the call.
            Consumer<KvorumException> onError = error -> {
                if (!woken) {
                    fail.accept(error);
                }
            };
            watch = watchReady(call, revision, Sink.of(response -> wake(response, action), () -> {}, onError));
        }

        private void wake(WatchAnswer response, Runnable action) {
            if (!woken && newJobs(response).getJobsCount() > 0) {
                woken = true;
                watch.close();
                action.run();
            }
        }
    }
    // endregion

    private void acknowledge(RequestContext call, AcknowledgeRequest request, Reply<AcknowledgeResponse> reply) {
        var delete = DeleteRangeRequest.newBuilder().setKey(bytes(TAKEN + request.getReceipt()));
        var response = AcknowledgeResponse.newBuilder();
        kv.deleteRange(
                call,
                delete.build(),
                reply.from(result -> response.setAccepted(result.deleted() == 1).build()));
    }

    // region follow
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
    // endregion

    // region reap
    /** Makes the overdue jobs ready again, one at a time. After an error, the timer tries again. */
    private void reap() {
        reaping = leader;
        if (leader) {
            RequestContext own = context.ownContext();
            Consumer<KvorumException> stop = error -> reaping = false;
            readFirst(own, TAKEN, TAKEN + hex(now()), stop, overdue -> {
                reaping = overdue.count() > 0;
                if (reaping) {
                    KeyValue row = overdue.toMessage().getKvs(0);
                    move(own, row, READY + job(row).getId(), Reply.of(moved -> reap(), stop));
                }
            });
        }
    }

    /** Moves a job unless it has changed since it was read, so two workers, or two leaders, cannot both move it. */
    private void move(RequestContext call, KeyValue row, String key, Reply<TxnAnswer> reply) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(row.getKey())
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(row.getModRevision());
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(row.getKey());
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(bytes(key)).setValue(row.getValue());
        kv.txn(call, txn.build(), reply);
    }
    // endregion

    private void readFirst(
            RequestContext call, String from, String to, Consumer<KvorumException> fail, Consumer<RangeAnswer> next) {
        var range = RangeRequest.newBuilder().setKey(bytes(from)).setRangeEnd(bytes(to));
        kv.range(call, range.setLimit(1).build(), Reply.of(next, fail));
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
