package io.kvorum.storage.rocksdb;

/** Holds native memory of an open store. */
interface StoreUser {
    /** Frees the memory. The store calls it once, while no other native call is in progress for this user. */
    void free();
}
