package io.kvorum.benchmarks.http;

/** A way to wait for the next change of a key on a connection of its own. */
public enum Waiting {
    /** {@code ?wait=true} of the v2 API: the headers come at once, the event is the first line. */
    V2,
    /** A watch through the JSON gateway: the first line says that it was created, the event is the second. */
    GATEWAY;

    private static final String KEY = "awaited-key";

    /** How many lines come before the event. */
    int linesBefore() {
        return this == V2 ? 0 : 1;
    }

    byte[] request() {
        return this == V2 ? HttpRequests.v2Wait(KEY) : HttpRequests.gatewayWatch(KEY);
    }

    /** What all are waiting for. */
    byte[] write() {
        return this == V2 ? HttpRequests.v2Set(KEY, "changed") : HttpRequests.gatewayPut(KEY, "changed");
    }
}
