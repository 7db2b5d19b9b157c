package io.kvorum.transport.netty;

import io.kvorum.api.CallMemory;
import io.kvorum.spi.client.BudgetedCallMemory;
import io.kvorum.spi.runtime.MemoryBudget;

/**
 * What one call has taken of the budget for clients, and how much of it only the client can free. The service takes memory
 * for its answer; what the transport sends goes over with that memory, until it has left. Any thread.
 */
public final class CallAccount implements CallMemory {
    private final BudgetedCallMemory memory;
    private final ConnectionMemory connection;
    private long awaited;
    private boolean answered;

    /** An account whose connection nobody watches. */
    public CallAccount(MemoryBudget budget) {
        this(budget, new ConnectionMemory());
    }

    /** @param connection is told what the client has to free */
    public CallAccount(MemoryBudget budget, ConnectionMemory connection) {
        this.memory = new BudgetedCallMemory(budget);
        this.connection = connection;
    }

    /**
     * The first taking, before anybody else knows the call: all of it waits for the client. False if there is no room, or
     * the connection has so much that the rest is for others.
     */
    public boolean open(long bytes) {
        if (!memory.takeSmall(bytes, connection.awaited())) {
            return false;
        }
        await(bytes);
        return true;
    }

    @Override
    public boolean take(long bytes) {
        return memory.take(bytes);
    }

    @Override
    public long largest() {
        return memory.largest();
    }

    @Override
    public boolean takeLater(long bytes, Runnable granted) {
        return memory.takeLater(bytes, granted);
    }

    @Override
    public void give(long bytes) {
        memory.give(bytes);
    }

    /** The client alone can free so much more of it, what it has not sent or not taken; or less, if negative. */
    public void await(long bytes) {
        synchronized (this) {
            if (answered) {
                return;
            }
            awaited += bytes;
        }
        connection.await(bytes);
    }

    /** Nothing waits for the client: it is the server's turn. */
    public synchronized void awaitNothing() {
        connection.await(-awaited);
        awaited = 0;
    }

    /** As {@link BudgetedCallMemory#leave}; all of it waits for the client. */
    public void leave(long bytes) {
        synchronized (this) {
            if (answered) {
                return;
            }
            answered = true;
            connection.await(bytes - awaited);
            awaited = bytes;
        }
        memory.leave(bytes);
    }

    /** As {@link BudgetedCallMemory#end}. */
    public void end() {
        synchronized (this) {
            answered = true;
            awaitNothing();
        }
        memory.end();
    }
}
