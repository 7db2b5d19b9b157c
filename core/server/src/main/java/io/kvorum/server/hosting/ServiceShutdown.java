package io.kvorum.server.hosting;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Ends the calls of the plug-ins' services while clients and interceptors can still learn why. */
public final class ServiceShutdown {
    private final List<HostContext> services = new CopyOnWriteArrayList<>();

    void add(HostContext service) {
        services.add(service);
    }

    /** Ends the streams at once, and the unary calls that are still pending after the delay. */
    public void begin(Duration delay) {
        for (HostContext service : services) {
            service.lane.streams.stop();
            service.schedule(delay, service.lane.unaryCalls::stop);
        }
    }
}
