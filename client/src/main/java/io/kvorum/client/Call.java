package io.kvorum.client;

import io.kvorum.api.error.Retry;
import io.kvorum.client.ClientListener.EndedCall;
import io.kvorum.client.Member.Traffic;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Stream;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call with one response: the steps of its attempts, and the decision to retry. {@link #run} takes the steps on the calling thread, and
 * {@link AsyncCall} takes them as events arrive. Not thread-safe.
 */
final class Call {
    final Deadline deadline;

    private final Calls calls;
    private final String method;
    private final byte[] request;
    private final Repeat repeat;
    private final String requestId;
    private final Attempts attempts;
    private final LateReads late = new LateReads();
    private final long startedAt = System.nanoTime();
    private Map<String, String> headers = Map.of();
    private int attemptCount;
    private int logins;

    /** The failure of an attempt that may have been applied. */
    private @Nullable EtcdException inDoubt;

    // The current attempt
    private @Nullable StreamSource source;
    private String token = "";
    private @Nullable Http2Stream stream;

    Call(Calls calls, String method, byte[] request, Repeat repeat, Deadline deadline) {
        this.calls = calls;
        this.method = method;
        this.request = request;
        this.repeat = repeat;
        this.deadline = deadline;
        requestId = repeat == Repeat.WITH_ID ? calls.requestId() : "";
        attempts = calls.attempts();
    }

    /** Blocks until the call has ended. */
    <A> A run(Exchange.Reader<A> reader) {
        Throwable outcome = null;
        try {
            start();
            while (true) {
                choose(System.nanoTime(), true);
                try (Http2Stream responding = send().await()) {
                    A response = Exchange.answer(responding, deadline, calls.largestAnswer(), reader);
                    succeeded(responding);
                    return response;
                } catch (EtcdException failure) {
                    long backoff = failed(failure);
                    if (backoff > 0 && !calls.pause(backoff)) {
                        throw lastFailure(failure);
                    }
                }
            }
        } catch (RuntimeException | Error failure) {
            outcome = failure;
            throw failure;
        } finally {
            close();
            report(outcome);
        }
    }

    /** Must run on the application's thread, whose context the headers may come from. */
    void start() {
        headers = calls.hooks().headers(method);
    }

    /** Tells the listener that the call has ended. */
    void report(@Nullable Throwable failure) {
        if (calls.hooks().hasListener()) {
            String endpoint = source == null ? "" : member().endpoint().name();
            Duration time = Duration.ofNanos(System.nanoTime() - startedAt);
            EndedCall ended = new EndedCall(method, endpoint, attemptCount, time, Optional.ofNullable(failure));
            calls.hooks().notifyNow(listener -> listener.callEnded(ended));
        }
    }

    /** Chooses the member for the attempt that began at this {@link System#nanoTime}; false if that would block and must not. */
    boolean choose(long since, boolean mayBlock) {
        StreamSource chosen = calls.source(Traffic.CALLS, since, deadline, attempts, headers, mayBlock);
        source = chosen == null ? source : chosen;
        return chosen != null;
    }

    Member member() {
        return Objects.requireNonNull(source).member();
    }

    /** Sends the request. Blocks while the member has no connection, the client has no token, or flow control holds the request back. */
    ResponseWait send() {
        StreamSource chosen = Objects.requireNonNull(source);
        attemptCount++;
        token = "";
        token = calls.login().token(chosen, deadline);
        Map<String, String> metadata = Calls.metadata(token, requestId);
        if (inDoubt != null && !calls.ids().remembered(chosen, metadata, deadline)) {
            throw inDoubt;
        }
        Http2Stream opened = chosen.open(method, metadata, deadline);
        stream = opened;
        opened.send(request, true, deadline);
        return new ResponseWait(
                chosen, opened, deadline, repeat != Repeat.NEVER, repeat == Repeat.ALWAYS ? late : null);
    }

    /** @param responding the stream whose response was read, which may be that of an earlier attempt */
    void succeeded(Http2Stream responding) {
        if (!requestId.isEmpty()) {
            calls.ids().note(responding);
        }
        if (responding == stream) {
            member().served();
        }
        calls.login().accepted();
    }

    /**
     * Ends the attempt, and returns the nanoseconds to back off before the next one.
     *
     * @throws EtcdException if the call must not be retried
     */
    long failed(EtcdException failure) {
        closeStream();
        if (failure == inDoubt) {
            throw failure;
        }
        if (calls.login().renewed(failure, token) && logins++ < Calls.LOGINS_MAX) {
            return 0;
        }
        boolean unknown = failure.retry() == Retry.UNKNOWN_OUTCOME && repeat != Repeat.ALWAYS;
        boolean retryable = Remedy.isRetryable(failure, deadline);
        if (Remedy.countsAgainstMember(failure)) {
            member().failed(failure);
        }
        if (!retryable || unknown && requestId.isEmpty()) {
            // An earlier attempt may have been applied.
            throw inDoubt == null || failure.retry() == Retry.UNKNOWN_OUTCOME
                    ? failure
                    : new EtcdException(failure.status(), failure.text(), Retry.UNKNOWN_OUTCOME, inDoubt);
        }
        inDoubt = unknown ? failure : inDoubt;
        long backoff = attempts.backoffAfter(member(), failure, deadline);
        if (backoff < 0) {
            throw lastFailure(failure);
        }
        return backoff;
    }

    /** The failure to report if no further attempt is made. */
    EtcdException lastFailure(EtcdException last) {
        return inDoubt != null ? inDoubt : calls.isClosed() ? calls.closedFailure() : attempts.failureToReport(last);
    }

    private void closeStream() {
        if (stream != null) {
            late.closeUnlessLate(stream);
            stream = null;
        }
    }

    /** Cancels the attempts that are still running. */
    void close() {
        closeStream();
        late.close();
    }
}
