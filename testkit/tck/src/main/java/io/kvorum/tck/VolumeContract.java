package io.kvorum.tck;

import io.kvorum.spi.Experimental;

/** The part of the storage and log contracts that injects faults through the context's volume. */
public abstract class VolumeContract {
    private final FaultyVolume volume = new FaultyVolume();

    /**
     * Whether the plug-in does all I/O through its context's volume, and all background work on the runtime's lanes. The tests then
     * simulate power failures, and inject I/O errors and full disks without further overrides.
     */
    protected boolean usesVolume() {
        return false;
    }

    /** The volume that the plug-in gets, except during simulated power failures. */
    @Experimental
    public final FaultyVolume faultyVolume() {
        return volume;
    }
}
