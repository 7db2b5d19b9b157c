package io.kvorum.engine.election;

import com.google.protobuf.ByteString;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A watcher on a stream of its own, whose changes are heard at home, one answer after the other. */
final class KeyWatch implements Sink<WatchAnswer> {
    private final Executor home;
    private final Consumer<WatchResponse> onChange;
    private final Consumer<KvorumException> onFailure;
    private final BooleanSupplier ready;
    private volatile Runnable signal = () -> {};
    private volatile boolean hearing;
    private WatchStream stream;
    private boolean closed;

    /** @param ready whether a change may come now; any thread. {@link #wake} follows when that becomes true */
    KeyWatch(
            Executor home,
            Consumer<WatchResponse> onChange,
            Consumer<KvorumException> onFailure,
            BooleanSupplier ready) {
        this.home = home;
        this.onChange = onChange;
        this.onFailure = onFailure;
        this.ready = ready;
    }

    /**
     * Begins. At home, once.
     *
     * @param end behind the last key, or empty for one key
     */
    void open(Watch watch, RequestContext caller, ByteString key, ByteString end, long revision) {
        stream = watch.open(caller, this);
        if (closed) {
            // The stream was refused, and a direct executor has already delivered the failure.
            stream.close();
            return;
        }
        WatchCreateRequest.Builder create =
                WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end).setStartRevision(revision);
        stream.request(WatchRequest.newBuilder().setCreateRequest(create).build());
    }

    void wake() {
        signal.run();
    }

    /** Nothing is heard from now on. At home; may be repeated. */
    void close() {
        if (!closed) {
            closed = true;
            if (stream != null) {
                stream.close();
            }
        }
    }

    @Override
    public boolean offer(WatchAnswer answer) {
        if (!isReady()) {
            return false;
        }
        if (answer.canceled()) {
            fail(
                    answer.compactRevision() != 0
                            ? new KvorumException(ErrorCode.COMPACTED)
                            : KvorumException.withText(StatusCode.UNKNOWN, answer.cancelReason()));
        } else if (!answer.created()) {
            hearing = true;
            home.execute(() -> hear(answer));
        }
        return true;
    }

    private void hear(WatchAnswer answer) {
        if (!closed) {
            onChange.accept(answer.toMessage());
        }
        hearing = false;
        signal.run();
    }

    @Override
    public boolean isReady() {
        return !hearing && ready.getAsBoolean();
    }

    @Override
    public void onReady(Runnable newSignal) {
        signal = newSignal;
    }

    /** The stream ends only when it is closed or fails. */
    @Override
    public void complete() {}

    @Override
    public void fail(KvorumException failure) {
        home.execute(() -> {
            if (!closed) {
                onFailure.accept(failure);
            }
        });
    }
}
