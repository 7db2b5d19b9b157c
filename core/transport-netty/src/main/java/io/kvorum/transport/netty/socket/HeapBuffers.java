package io.kvorum.transport.netty.socket;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.PlatformDependent;
import java.util.Optional;

/**
 * Keeps messages on the heap in a JVM that limits direct memory. The member's budgets follow from the heap's size, and Netty and gRPC would
 * hold whole messages in direct buffers. Only the bytes that a socket is reading or writing then need those.
 */
public final class HeapBuffers {
    private static final int PAGE_BYTES = 8192;

    /** One arena that grows by 16 pages. The default pools reserve megabytes for each thread. */
    private static final int CHUNK_ORDER = 4;

    private static final Optional<ByteBufAllocator> ALLOCATOR =
            PlatformDependent.maxDirectMemory() < Runtime.getRuntime().maxMemory() / 2
                    ? Optional.of(new PooledByteBufAllocator(false, 0, 1, PAGE_BYTES, CHUNK_ORDER, 0, 0, false))
                    : Optional.empty();

    private HeapBuffers() {}

    /** The allocator for all channels; empty if direct memory is ample, as it is by default. */
    public static Optional<ByteBufAllocator> allocator() {
        return ALLOCATOR;
    }
}
