package io.kvorum.storage.mapdb.allocation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.mapdb.StoreDirect;
import org.mapdb.StoreDirectAbstract;

/** Calls protected methods of {@link StoreDirect}, which is final and has no extension point for allocation. Writer only. */
final class StoreInternals {
    /** Sizes and addresses of allocations are multiples of this. */
    static final int ALIGNMENT = 16;

    private static final int SIZE_SHIFT = 48;

    private static final Method INDEX_OFFSET = method("recidToOffset", long.class);
    private static final Method INDEX_ENTRIES = method("getMaxRecid");
    private static final Method DATA_TAIL = method("getDataTail");
    private static final Method ALLOCATE = method("allocateData", int.class, boolean.class);
    private static final Method ALLOCATE_SEGMENT = method("allocateNewPage");
    private static final Method ADD_FREE_SIZE = method("freeSizeIncrement", long.class);

    private final StoreDirect store;
    private final ReadWriteLock[] recordLocks;
    private final Lock structuralLock;

    StoreInternals(StoreDirect store) {
        this.store = store;
        this.recordLocks = (ReadWriteLock[]) invoke(method("getLocks"));
        this.structuralLock = (Lock) invoke(method("getStructuralLock"));
    }

    /** Index entries and the links of free lists are pointers: a size, an address, and four low bits for flags and parity. */
    static long pointer(int size, long address) {
        return ((long) size << SIZE_SHIFT) | address;
    }

    static int size(long pointer) {
        return (int) (pointer >>> SIZE_SHIFT);
    }

    static long address(long pointer) {
        return pointer & ((1L << SIZE_SHIFT) - ALIGNMENT);
    }

    /** The lock that blocks the readers of a record. Reentrant. */
    Lock recordLock(long recid) {
        return recordLocks[(int) (recid % recordLocks.length)].writeLock();
    }

    /** Guards the free lists, which any thread may walk to compute the free size. */
    Lock structuralLock() {
        return structuralLock;
    }

    /** The address of a record's index entry. */
    long indexOffset(long recid) {
        return (long) invoke(INDEX_OFFSET, recid);
    }

    long indexEntries() {
        return (long) invoke(INDEX_ENTRIES);
    }

    /** The address that {@link #append} returns next, or 0 if it starts a new segment. */
    long dataTail() {
        return (long) invoke(DATA_TAIL);
    }

    /** Allocates space that has never been used. */
    long append(int bytes) {
        boolean bypassFreeLists = true;
        return allocate(ALLOCATE, bytes, bypassFreeLists);
    }

    /** Allocates {@link org.mapdb.CC#PAGE_SIZE} bytes of zeros, which take no disk space until they are written. */
    long appendSegment() {
        return allocate(ALLOCATE_SEGMENT);
    }

    void addFreeSize(long bytes) {
        invoke(ADD_FREE_SIZE, bytes);
    }

    private long allocate(Method method, Object... arguments) {
        structuralLock.lock();
        try {
            return (long) invoke(method, arguments);
        } finally {
            structuralLock.unlock();
        }
    }

    private Object invoke(Method method, Object... arguments) {
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException | IllegalAccessException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            if (failed.getCause() instanceof Error cause) {
                throw cause;
            }
            throw new IllegalStateException("calling " + method + " failed", failed);
        }
    }

    private static Method method(String name, Class<?>... parameters) {
        try {
            Method method = StoreDirectAbstract.class.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException missing) {
            throw new LinkageError("this version of MapDB is not supported; use org.mapdb:mapdb:3.1.0", missing);
        }
    }
}
