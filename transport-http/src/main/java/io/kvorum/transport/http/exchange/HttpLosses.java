package io.kvorum.transport.http.exchange;

import io.kvorum.spi.runtime.Metrics;

/** Counts the requests and connections that were given up so that others get memory and time. */
public final class HttpLosses {
    private static final String NAME = "kvorum_http_given_up_total";
    private static final String HELP = "HTTP requests and connections that the server dropped, by reason.";

    final Metrics.Counter memory;
    final Metrics.Counter slowRequests;
    final Metrics.Counter slowReaders;

    public HttpLosses(Metrics metrics) {
        memory = metrics.counter(NAME, HELP, "reason", "no_memory");
        slowRequests = metrics.counter(NAME, HELP, "reason", "slow_request");
        slowReaders = metrics.counter(NAME, HELP, "reason", "slow_reader");
    }
}
