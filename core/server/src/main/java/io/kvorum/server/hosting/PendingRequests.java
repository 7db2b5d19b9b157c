package io.kvorum.server.hosting;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.server.config.setting.PartSettings;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the requests that wait for one method of a service, or for its response. Each method has its own limit, so that calls that wait,
 * such as long polls, cannot lock out the calls that would release them. Any thread.
 */
final class PendingRequests {
    /** Estimated heap of a call, besides its request. */
    private static final int CALL_BYTES = 2048;

    private final ServiceLane lane;
    private final String method;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    PendingRequests(ServiceLane lane, String method, long bytesMax) {
        this.lane = lane;
        this.method = method;
        this.bytesMax = bytesMax;
    }

    /** Returns whether there was room. A request of any size fits while no other is pending. */
    boolean reserve(int requestBytes) {
        lane.warnIfBlocked();
        long before = add((long) CALL_BYTES + requestBytes);
        if (before > 0 && before + CALL_BYTES + requestBytes > bytesMax) {
            release(requestBytes);
            return false;
        }
        return true;
    }

    void release(int requestBytes) {
        add(-((long) CALL_BYTES + requestBytes));
    }

    private long add(long more) {
        lane.pendingBytes.addAndGet(more);
        return bytes.getAndAdd(more);
    }

    KvorumException busy() {
        return KvorumException.withText(
                StatusCode.RESOURCE_EXHAUSTED,
                "too many requests are waiting for the service \"" + lane.name + "\" in its method " + method
                        + "; retry later, or raise --" + PartSettings.SERVICE_PENDING_BYTES.name(),
                Retry.SAFE);
    }
}
