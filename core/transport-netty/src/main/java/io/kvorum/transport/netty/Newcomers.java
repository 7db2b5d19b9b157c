package io.kvorum.transport.netty;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Connections that have not said yet what they speak, among them all TLS handshakes. When there are too many, the oldest one
 * goes: who means it is done in milliseconds, so those who hold handshakes open push out one another. Any thread.
 */
final class Newcomers {
    private final int max;
    private final Set<FirstBytes> waiting = new LinkedHashSet<>();

    Newcomers(int max) {
        this.max = max;
    }

    void enter(FirstBytes connection) {
        FirstBytes oldest = null;
        synchronized (this) {
            waiting.add(connection);
            if (waiting.size() > max) {
                Iterator<FirstBytes> inOrder = waiting.iterator();
                oldest = inOrder.next();
                inOrder.remove();
            }
        }
        if (oldest != null) {
            oldest.makeRoom();
        }
    }

    synchronized void leave(FirstBytes connection) {
        waiting.remove(connection);
    }
}
