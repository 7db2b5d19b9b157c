package io.kvorum.archive.store;

/** Shows that the fake of the other tests behaves like a real store. */
final class MemoryStoreTest extends ObjectStoreContract {
    @Override
    protected ObjectStore newStore() {
        return new MemoryStore();
    }
}
