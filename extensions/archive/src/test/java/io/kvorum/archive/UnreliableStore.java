package io.kvorum.archive;

import io.kvorum.archive.store.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** A store whose requests meet the faults of a network. One thread. */
final class UnreliableStore extends MemoryStore {
    enum Fault {
        FAILED,
        /** Times out, and takes effect later. */
        DELAYED,
        /** Succeeds, and takes effect again later. */
        DUPLICATED,
        /** Takes effect, but the caller gets an error. */
        UNACKNOWLEDGED
    }

    private static final int FAULT_ONE_IN = 25;

    final Set<Fault> injected = EnumSet.noneOf(Fault.class);
    final Set<String> events = new TreeSet<>();
    BooleanSupplier isHealed = () -> false;
    Runnable onChange = () -> {};

    private final Random random;
    private final List<Runnable> inFlight = new ArrayList<>();
    private boolean isMerging;

    UnreliableStore(long seed) {
        random = new Random(seed);
    }

    @Override
    public void put(String name, Content content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        content.writeTo(bytes);
        if (isMerging) {
            isMerging = false;
            events.add("a merge");
        }
        change(() -> objects.put(name, bytes.toByteArray()));
    }

    @Override
    public void delete(String name) throws IOException {
        if (name.contains("/base/")) {
            events.add("retention");
        }
        change(() -> objects.remove(name));
    }

    @Override
    public InputStream get(String name) throws IOException {
        read();
        return super.get(name);
    }

    @Override
    public List<byte[]> getAll(List<String> names) throws IOException {
        List<byte[]> segments = super.getAll(names);
        isMerging = names.size() > CONCURRENT_REQUESTS; // The read-back fetches fewer
        return segments;
    }

    @Override
    public List<Listed> listPage(String prefix, String after) throws IOException {
        read();
        return super.listPage(prefix, after);
    }

    private void read() throws IOException {
        deliverLate();
        if (!isHealed.getAsBoolean() && random.nextInt(20 * FAULT_ONE_IN) == 0) {
            throw new IOException("the read failed");
        }
    }

    private void change(Runnable effect) throws IOException {
        onChange.run();
        deliverLate();
        if (isHealed.getAsBoolean() || random.nextInt(FAULT_ONE_IN) != 0) {
            effect.run();
            return;
        }
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        injected.add(fault);
        if (fault == Fault.DUPLICATED || fault == Fault.UNACKNOWLEDGED) {
            effect.run();
        }
        if (fault == Fault.DUPLICATED || fault == Fault.DELAYED) {
            inFlight.add(effect);
        }
        if (fault != Fault.DUPLICATED) {
            throw new IOException("the request was " + fault);
        }
    }

    private void deliverLate() {
        while (!inFlight.isEmpty() && (isHealed.getAsBoolean() || random.nextInt(40) == 0)) {
            inFlight.remove(random.nextInt(inFlight.size())).run();
        }
    }
}
