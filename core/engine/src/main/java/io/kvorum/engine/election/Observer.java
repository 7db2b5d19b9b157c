package io.kvorum.engine.election;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.Event.EventType;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.LeaderResponse;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Tells who leads, and each change of that (R376). Everything runs on the call's home executor.
 *
 * <p>Bound: the changes of one answer of the watch; the next one waits until the client has taken these. Those that the sink refuses
 * are charged to the call, and the stream fails if there is no memory for them.
 */
final class Observer {
    /** Estimated heap of a response, besides its serialized size. */
    private static final int RESPONSE_BYTES = 256;

    private final QueueKeys keys;
    private final RequestContext call;
    private final RequestContext caller;
    private final ByteString name;
    private final Sink<LeaderResponse> sink;
    private final Queue<LeaderResponse> untold = new ArrayDeque<>();
    private volatile boolean behind;
    private KeyWatch watch;
    private long taken;
    private boolean over;

    Observer(QueueKeys keys, RequestContext call, ByteString name, Sink<LeaderResponse> sink) {
        this.keys = keys;
        this.call = call;
        this.caller = call.detached();
        this.name = name;
        this.sink = sink;
    }

    void start() {
        sink.onReady(() -> call.homeExecutor().execute(this::tell));
        call.onCancel(() -> call.homeExecutor().execute(this::end));
        look();
    }

    private void look() {
        keys.oldest(
                caller,
                name,
                Reply.of(
                        answer -> call.homeExecutor().execute(() -> looked(answer.toMessage())),
                        failure -> call.homeExecutor().execute(() -> fail(failure))));
    }

    private void looked(RangeResponse found) {
        if (over) {
            return;
        }
        if (found.getKvsCount() == 0) {
            watch = new KeyWatch(call.homeExecutor(), this::appeared, this::fail, this::isUpToDate);
            watch.open(
                    keys.watch(),
                    caller,
                    QueueKeys.from(name),
                    QueueKeys.to(name),
                    found.getHeader().getRevision() + 1);
        } else {
            follow(found.getHeader(), found.getKvs(0));
        }
    }

    /** There was no leader: whose key comes first leads. */
    private void appeared(WatchResponse changes) {
        for (Event event : changes.getEventsList()) {
            if (event.getType() == EventType.PUT) {
                watch.close();
                follow(
                        changes.getHeader().toBuilder()
                                .setRevision(event.getKv().getModRevision())
                                .build(),
                        event.getKv());
                return;
            }
        }
    }

    private void follow(ResponseHeader header, KeyValue leader) {
        add(header, leader);
        watch = new KeyWatch(call.homeExecutor(), this::changed, this::fail, this::isUpToDate);
        watch.open(keys.watch(), caller, leader.getKey(), ByteString.EMPTY, header.getRevision() + 1);
        tell();
    }

    private void changed(WatchResponse changes) {
        for (Event event : changes.getEventsList()) {
            if (event.getType() == EventType.DELETE) {
                watch.close();
                tell();
                look();
                return;
            }
            add(changes.getHeader(), event.getKv());
        }
        tell();
    }

    private void add(ResponseHeader header, KeyValue leader) {
        behind = true;
        untold.add(LeaderResponse.newBuilder().setHeader(header).setKv(leader).build());
    }

    private boolean isUpToDate() {
        return !behind;
    }

    private void tell() {
        while (!untold.isEmpty() && sink.offer(untold.peek())) {
            untold.poll();
        }
        if (!chargeUntold()) {
            untold.clear();
            fail(ErrorCode.TOO_MANY_REQUESTS.exception());
            return;
        }
        if (behind && untold.isEmpty()) {
            behind = false;
            if (watch != null) {
                watch.wake();
            }
        }
    }

    /** Once for each batch: a batch only shrinks, and its responses may share their bytes until the last one is sent. */
    private boolean chargeUntold() {
        if (untold.isEmpty()) {
            call.memory().give(taken);
            taken = 0;
        } else if (taken == 0) {
            long bytes = untold.stream()
                    .mapToLong(response -> RESPONSE_BYTES + response.getSerializedSize())
                    .sum();
            if (!call.memory().take(bytes)) {
                return false;
            }
            taken = bytes;
        }
        return true;
    }

    private void fail(KvorumException failure) {
        if (!over) {
            end();
            sink.fail(failure.deliveredAs(StatusCode.UNKNOWN));
        }
    }

    private void end() {
        over = true;
        if (watch != null) {
            watch.close();
        }
    }
}
