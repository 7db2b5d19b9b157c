package io.kvorum.examples.lookup;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.HostedServiceContract;
import java.util.Map;

final class LookupContractTest extends HostedServiceContract {
    @Override
    protected ServiceFactory factory() {
        return new LookupPlugin();
    }

    @Override
    protected Map<String, Message> sampleRequests() {
        return Map.of("Values", BytesValue.of(ByteString.copyFromUtf8("key")));
    }
}
