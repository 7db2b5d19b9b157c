package io.kvorum.spi.export;

/**
 * A checksum of the whole replicated state, which is the same on every member and after every correct replay.
 *
 * @param version the version of the algorithm; hashes of different versions cannot be compared
 * @param value the upper 32 bits are the result of etcd's {@code HashKV}; the lower 32 cover leases, users, members and the v2 keys
 */
public record StateHash(int version, long value) {}
