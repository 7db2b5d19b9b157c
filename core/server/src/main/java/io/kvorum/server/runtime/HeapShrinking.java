package io.kvorum.server.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/**
 * Returns an idle member's free heap to the operating system. That takes a full collection, which pauses the member for tens of milliseconds,
 * so it waits until clients are unlikely to notice, and is repeated only if the heap has grown again. One thread.
 */
final class HeapShrinking {
    /** Probes and a few lease renewals stay below this rate. A pause then delays about one request. */
    private static final long IDLE_REQUESTS_PER_SECOND = 20;

    /** Longer than the warm-up, so that the collection frees its memory too. */
    private static final int IDLE_SECONDS = 12;

    /** The check repeats, because light load and a long warm-up count as idle but enlarge the heap again. */
    private static final int REPEAT_SECONDS = 120;

    /** Above this amount of live data, the pause is too long. */
    private static final long LIVE_BYTES_MAX = 64L << 20;

    /** Less growth since the last shrinking is not worth a pause. */
    private static final long GROWTH_BYTES_MIN = 8L << 20;

    /** Java 17 needs a full collection to enlarge the heap again, so there the heap keeps its usual free space. */
    private static final int JAVA_THAT_GROWS_WITHOUT_PAUSE = 25;

    private static final String FREE_PERCENT_MIN = "MinHeapFreeRatio";
    private static final String FREE_PERCENT_MAX = "MaxHeapFreeRatio";

    private long previousRequests;
    private long idleSeconds;
    private long shrunkCapacity;

    /**
     * Called once a second.
     *
     * @param requests that the member has handled since its start
     * @param live bytes in the old generation after its last collection
     * @param capacity of the old generation, in bytes
     */
    boolean isDue(long requests, long live, long capacity) {
        idleSeconds = requests - previousRequests < IDLE_REQUESTS_PER_SECOND ? idleSeconds + 1 : 0;
        previousRequests = requests;
        return idleSeconds % REPEAT_SECONDS == IDLE_SECONDS
                && live <= LIVE_BYTES_MAX
                && capacity - shrunkCapacity >= GROWTH_BYTES_MIN;
    }

    /** Records the old generation's capacity after {@link #collect}. */
    void onShrunk(long capacity) {
        shrunkCapacity = capacity;
    }

    /** Runs a full collection. The free space that the heap otherwise keeps is of use only under load. */
    static void collect() {
        if (Runtime.version().feature() < JAVA_THAT_GROWS_WITHOUT_PAUSE
                || ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
            System.gc();
            return;
        }
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = jvm.getVMOption(FREE_PERCENT_MIN).getValue();
        String max = jvm.getVMOption(FREE_PERCENT_MAX).getValue();
        // A maximum of 100 is how an operator turns shrinking off. The minimum must never exceed the maximum.
        jvm.setVMOption(FREE_PERCENT_MIN, "0");
        jvm.setVMOption(FREE_PERCENT_MAX, max.equals("100") ? max : "10");
        System.gc();
        jvm.setVMOption(FREE_PERCENT_MAX, max);
        jvm.setVMOption(FREE_PERCENT_MIN, min);
    }
}
