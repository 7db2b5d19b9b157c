package io.kvorum.server.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Warns if the process has less memory than production needs. The heap then holds, but the memory outside it can exceed the limit. */
public final class MemoryFloor {
    private static final long MINIMUM_BYTES = 512L << 20;

    private MemoryFloor() {}

    /** Loads the JVM's management beans, which is slow. Does nothing if they fail. */
    public static void warnIfBelow() {
        try {
            long total = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                    ? system.getTotalMemorySize()
                    : 0;
            warning(declaredBytes().orElse(total)).ifPresent(LoggerFactory.getLogger(MemoryFloor.class)::warn);
        } catch (RuntimeException | LinkageError | InternalError unknown) {
            // The runtime lacks jdk.management, or misreads its control groups (JDK-8287073).
            LoggerFactory.getLogger(MemoryFloor.class).debug("cannot determine the size of the memory", unknown);
        }
    }

    /** An operator sets {@code -XX:MaxRAM} where the JVM cannot detect the container's limit. */
    private static Optional<Long> declaredBytes() {
        try {
            return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                    .map(jvm -> jvm.getVMOption("MaxRAM"))
                    .filter(option -> option.getOrigin() != VMOption.Origin.DEFAULT
                            && option.getOrigin() != VMOption.Origin.ERGONOMIC)
                    .map(option -> Long.parseLong(option.getValue()));
        } catch (IllegalArgumentException noSuchOption) {
            return Optional.empty();
        }
    }

    /** @param bytes 0 or less if unknown */
    static Optional<String> warning(long bytes) {
        return bytes <= 0 || bytes >= MINIMUM_BYTES
                ? Optional.empty()
                : Optional.of(
                        "this container or machine has " + (bytes >> 20)
                                + " MiB of memory, but the minimum for production is 512 MiB; under load the member may be killed, so give it 1 GiB");
    }
}
