package io.kvorum.server.process;

import java.util.Locale;

/** The machine that server processes see, whichever one runs the tests. {@code -Dkvorum.testing.machine=small} chooses the second. */
public enum MachineKind {
    /** Most servers: separate {@code raft} and {@code apply} threads, and on Linux epoll and BoringSSL. */
    LARGE("-XX:ActiveProcessorCount=8"),

    /** The other side of each branch: one thread for both lanes, NIO, and the JDK's TLS. */
    SMALL("-XX:ActiveProcessorCount=2 -Dio.netty.transport.noNative=true -Dio.netty.handler.ssl.noOpenSsl=true");

    private final String options;

    MachineKind(String options) {
        this.options = options;
    }

    public static MachineKind chosen() {
        return valueOf(System.getProperty("kvorum.testing.machine", "large").toUpperCase(Locale.ROOT));
    }

    /** Returns JVM options, separated by spaces. */
    public String options() {
        return options;
    }
}
