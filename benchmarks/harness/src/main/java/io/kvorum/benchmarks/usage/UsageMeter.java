package io.kvorum.benchmarks.usage;

import java.util.List;

/** Measures what some processes use from its creation on. */
public final class UsageMeter {
    private static final long SELF = ProcessHandle.current().pid();

    private final List<Long> pids;
    private final double cpuBefore;
    private final double ownBefore;
    private final MachineTime machineBefore;

    public UsageMeter(List<Long> pids) {
        this.pids = List.copyOf(pids);
        this.cpuBefore = ProcessUsage.cpuSeconds(pids);
        this.ownBefore = ProcessUsage.cpuSeconds(SELF);
        this.machineBefore = MachineTime.now();
    }

    public Usage soFar() {
        MachineTime machine = MachineTime.now();
        double cpu = ProcessUsage.cpuSeconds(pids) - cpuBefore;
        double own = ProcessUsage.cpuSeconds(SELF) - ownBefore;
        double known = (cpu + own) / Math.max(machine.secondsSince(machineBefore), 1e-9);
        return new Usage(
                cpu,
                pids.stream().mapToLong(ProcessUsage::residentBytes).sum(),
                machine.stolenShareSince(machineBefore),
                Math.max(0, machine.usedShareSince(machineBefore) - known));
    }
}
