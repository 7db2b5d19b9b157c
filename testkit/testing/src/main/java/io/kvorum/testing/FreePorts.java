package io.kvorum.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates ports for servers that are restarted. They are below the ephemeral port range, because an outgoing connection could otherwise
 * take the port while its server is down, or even connect to itself.
 *
 * <p>If a build runs tests in parallel processes, give each its own range so that none takes the port of another's stopped server:
 * {@code -Dkvorum.testing.ports=11000-11999}.
 */
public final class FreePorts {
    private static final String[] RANGE =
            System.getProperty("kvorum.testing.ports", "11000-31000").split("-");
    private static final int FIRST = Integer.parseInt(RANGE[0]);
    private static final int LAST = Integer.parseInt(RANGE[1]);
    private static final int ATTEMPTS = 1_000;

    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(FIRST, LAST));

    private FreePorts() {}

    /** Returns a port that is currently free. The same port is returned again only after this process has used the whole range. */
    public static int next() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), LAST - FIRST);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port between " + FIRST + " and " + LAST);
    }

    /**
     * The probe socket does not listen. A child process that another thread starts at this moment inherits the socket
     * briefly, and a listening one would block the port.
     */
    private static boolean isFree(int port) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
