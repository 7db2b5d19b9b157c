package io.kvorum.server.hosting;

import io.kvorum.api.error.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Calls that a shutdown must end, because their service may never do so. Any thread. */
final class OpenCalls {
    private final Set<ServiceCall> calls = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    void add(ServiceCall call) {
        calls.add(call);
        if (stopped) {
            stop();
        }
    }

    void remove(ServiceCall call) {
        calls.remove(call);
    }

    /** Fails these calls, and all later ones. */
    void stop() {
        stopped = true;
        for (ServiceCall call : List.copyOf(calls)) {
            if (calls.remove(call)) {
                call.fail(ErrorCode.STOPPED.exception());
            }
        }
    }
}
