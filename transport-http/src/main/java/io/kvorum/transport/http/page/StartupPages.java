package io.kvorum.transport.http.page;

import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.exchange.HttpStatus;
import java.util.List;

/** The health checks of a process that waits to enter its cluster or loads its state. It is live, because a restart would not help. */
public final class StartupPages {

    private StartupPages() {}

    public static HttpHandler live() {
        return new ChecksPage(List.of());
    }

    public static HttpHandler notReady() {
        return unavailable("[-]linearizable_read failed: the member is not serving clients yet\n");
    }

    public static HttpHandler unhealthy() {
        return unavailable("{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}");
    }

    private static HttpHandler unavailable(String body) {
        return exchange -> exchange.answer(
                exchange.isGet() ? HttpAnswer.error(HttpStatus.UNAVAILABLE, body) : HttpAnswer.onlyGet());
    }
}
