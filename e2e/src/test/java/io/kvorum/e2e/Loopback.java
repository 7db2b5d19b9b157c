package io.kvorum.e2e;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** The loopback interface of this machine. */
public final class Loopback {
    private Loopback() {}

    /** Whether addresses such as 127.0.0.2 can be used. By default, Linux has them and macOS does not. */
    public static boolean hasSeveralAddresses() {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress("127.0.0.2", 0));
            return true;
        } catch (IOException missing) {
            return false;
        }
    }
}
