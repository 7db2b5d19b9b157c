package io.kvorum.spi.storage;

/**
 * Sizes in bytes. A backend that compresses may count live rows at their uncompressed size, in both {@code onDisk} and {@code inUse}.
 *
 * @param onDisk what the rows take in the backend's files: what is neither in use nor pinned is for
 *     {@link StorageBackend#defragment} to give back. A log that the backend keeps beside them, and that is there whatever it
 *     holds, does not count
 * @param inUse what live rows and their index need of it, for the quota: an empty store needs next to nothing
 * @param pinned what open snapshots keep from being reused
 */
public record StorageStats(long onDisk, long inUse, long pinned) {}
