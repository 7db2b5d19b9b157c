package io.kvorum.examples.counter;

import com.google.protobuf.Message;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.HostedServiceContract;
import java.util.Map;

final class CounterContractTest extends HostedServiceContract {
    @Override
    protected ServiceFactory factory() {
        return new CounterPlugin();
    }

    @Override
    protected Map<String, Message> sampleRequests() {
        return Map.of(
                "Increment", IncrementRequest.newBuilder().setKey("visits").build());
    }
}
