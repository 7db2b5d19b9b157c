package io.kvorum.testing;

import io.kvorum.server.Main;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The server as a process of a test. It ends with the test's JVM, even if that is killed and runs no shutdown hook: the pipe to standard
 * input ends then.
 */
final class ChildServer {
    private ChildServer() {}

    public static void main(String[] arguments) {
        Thread watch = new Thread(ChildServer::endWithParent, "parent-watch");
        watch.setDaemon(true);
        watch.start();
        Main.main(arguments);
    }

    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException alsoTheEnd) {
            // A pipe that cannot be read has nothing at its other end.
        }
        Runtime.getRuntime().halt(ChildProcess.KILLED);
    }
}
