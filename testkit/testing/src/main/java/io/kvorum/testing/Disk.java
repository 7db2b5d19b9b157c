package io.kvorum.testing;

import io.kvorum.spi.wal.SpaceState;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WriteAheadLog;
import java.time.Duration;
import java.util.function.Consumer;

/** The simulated disk under one member's log, which a test can make slow or full. Thread-safe. */
final class Disk {
    private volatile Duration delay = Duration.ZERO;

    // Guarded by this object
    private boolean full;
    private SpaceState delegateSpace = SpaceState.OK;
    private Consumer<SpaceState> listener = ignored -> {};

    /** Makes each sync take longer. */
    void slow(Duration newDelay) {
        delay = newDelay;
    }

    /** Reports low space: the member keeps running, but rejects client writes while it is the leader. */
    synchronized void fill() {
        full = true;
        notifyListener();
    }

    synchronized void mend() {
        delay = Duration.ZERO;
        full = false;
        notifyListener();
    }

    private synchronized void listen(Consumer<SpaceState> newListener) {
        listener = newListener;
        notifyListener();
    }

    private synchronized void onDelegateSpace(SpaceState state) {
        delegateSpace = state;
        notifyListener();
    }

    private void notifyListener() {
        listener.accept(full ? SpaceState.LOW : delegateSpace);
    }

    /** Wraps a log, so that the faults of this disk apply to it. */
    WriteAheadLog under(WriteAheadLog log) {
        return new WalDecorator(log) {
            @Override
            public long sync() {
                Await.pause(delay);
                return super.sync();
            }

            @Override
            public void onSpace(Consumer<SpaceState> newListener) {
                listen(newListener);
                super.onSpace(Disk.this::onDelegateSpace);
            }
        };
    }
}
