package io.kvorum.examples.ticker;

import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.HostedServiceContract;
import java.util.Map;

final class TickerContractTest extends HostedServiceContract {
    @Override
    protected ServiceFactory factory() {
        return new TickerPlugin();
    }

    @Override
    protected Map<String, Message> sampleRequests() {
        Duration interval = Duration.newBuilder().setNanos(20_000_000).build();
        return Map.of("Ticks", TicksRequest.newBuilder().setInterval(interval).build());
    }
}
