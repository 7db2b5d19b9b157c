package io.kvorum.testing;

import io.kvorum.server.Main;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Runs the server as a test's child process. It exits with the test's JVM, even if that is killed and runs no shutdown
 * hook, because its standard input then reaches end of file.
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
        } catch (IOException parentExited) {
            // A read error also means that the parent has exited.
        }
        Runtime.getRuntime().halt(ChildProcess.KILLED);
    }
}
