package io.kvorum.server.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/**
 * How much of the old generation a full collection leaves free, in percent. The young generation follows at half its size, so this
 * decides both what an idle member holds and how often a busy one collects.
 */
record HeapRoom(int percentMin, int percentMax) {

    /** For the collections of an idle member, which give memory back. */
    static final HeapRoom TIGHT = new HeapRoom(10, 10);

    /** Set by the launcher, unless the operator decides how garbage is collected. */
    private static final String ADAPTS_PROPERTY = "kvorum.heap-room-adapts";

    /** With less, calls under way outlive the young generation. */
    private static final long BUSY_BYTES = 48L << 20;

    private static final int BUSY_PERCENT_MIN = 25;
    private static final int BUSY_PERCENT_MAX = 75;
    private static final int TOLERANCE_PERCENT = 5;

    /** For a member under load whose old generation keeps so many bytes. */
    static HeapRoom forLoad(long kept) {
        long wanted = 100 - 100 * kept / BUSY_BYTES;
        int percent = (int) Math.max(BUSY_PERCENT_MIN, Math.min(BUSY_PERCENT_MAX, wanted));
        return new HeapRoom(percent, percent + TOLERANCE_PERCENT);
    }

    /** Holds from the next full collection on. */
    void apply() {
        if (Boolean.getBoolean(ADAPTS_PROPERTY)) {
            HotSpotDiagnosticMXBean flags = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            // The JVM refuses a minimum above the maximum at each step.
            flags.setVMOption("MaxHeapFreeRatio", "100");
            flags.setVMOption("MinHeapFreeRatio", Integer.toString(percentMin));
            flags.setVMOption("MaxHeapFreeRatio", Integer.toString(percentMax));
        }
    }
}
