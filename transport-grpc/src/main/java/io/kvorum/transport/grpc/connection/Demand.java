package io.kvorum.transport.grpc.connection;

import io.kvorum.transport.netty.CallAccount;

/** Implemented by a call that can ask its connection to stop passing messages on. Event loop only. */
public interface Demand {
    /** Whether the call wants another message now. */
    boolean hasDemand();

    /** Sets the action that runs, as a task on the event loop, when there may be demand again. */
    void onDemand(Runnable resume);

    /** The account to charge for bytes that arrive while there is no demand. */
    CallAccount account();
}
