package io.kvorum.examples.ticker;

import com.google.protobuf.Timestamp;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import java.time.Duration;
import java.util.List;

/** Sends the member's time at an interval. */
record TickerService(ServiceContext context) implements Service {
    // region rpcs
    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var ticker = new RpcService<>(TickerProto.getDescriptor().findServiceByName("Ticker"), TickerService.class);
        TicksRequest request = TicksRequest.getDefaultInstance();
        return List.of(ticker.serverStream("Ticks", Need.IDENTITY, request, TickerService::ticks, "ticker/ticks"));
    }

    void ticks(RequestContext call, TicksRequest request, Sink<Tick> sink) {
        double seconds =
                request.getInterval().getSeconds() + request.getInterval().getNanos() / 1e9;
        if (seconds < 0.01 || seconds > 3600) {
            throw KvorumException.withText(StatusCode.INVALID_ARGUMENT, "the interval must be from 0.01s to 3600s");
        }
        Cancellable timer = context.repeat(Duration.ofMillis(Math.round(seconds * 1000)), () -> {
            // A client that reads slowly misses ticks, so they do not pile up.
            if (sink.isReady()) {
                sink.offer(tick(call));
            }
        });
        call.onCancel(timer::cancel);
    }
    // endregion

    Tick tick(RequestContext call) {
        long now = context.runtime().clock().wallMilliseconds();
        return Tick.newBuilder()
                .setTime(Timestamp.newBuilder().setSeconds(now / 1000).setNanos((int) (now % 1000) * 1_000_000))
                .setUser(context.userOf(call))
                .build();
    }
}
