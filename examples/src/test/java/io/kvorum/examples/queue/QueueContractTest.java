package io.kvorum.examples.queue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.HostedServiceContract;
import java.util.Map;

final class QueueContractTest extends HostedServiceContract {
    private static final AddRequest ADD =
            AddRequest.newBuilder().setPayload(ByteString.copyFromUtf8("work")).build();

    @Override
    protected ServiceFactory factory() {
        return new QueuePlugin();
    }

    @Override
    protected Map<String, Message> sampleRequests() {
        return Map.of(
                "Add", ADD,
                "Take", TakeRequest.getDefaultInstance(),
                "Acknowledge", AcknowledgeRequest.newBuilder().setReceipt("old").build(),
                "Follow", FollowRequest.newBuilder().setStartRevision(1).build());
    }

    /** A take would wait on an empty queue. */
    @Override
    protected void prepare(Client root) {
        for (int job = 0; job < 5; job++) {
            root.call("queue.Queue/Add", ADD);
        }
    }
}
