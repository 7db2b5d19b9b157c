package io.kvorum.storage.rocksdb;

/** Holds native memory of an open store. */
interface StoreUser {
    /** Frees the memory. The store calls it once. A user that several threads share must wait for their native calls. */
    void free();
}
