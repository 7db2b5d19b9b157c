package io.kvorum.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program that starts a server, names its process, and never ends it. */
final class AbandonedServer {
    private static final Pattern STARTED = Pattern.compile("server runs as (\\d+)\\.");

    private AbandonedServer() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(ChildProcess.server());
        String clients = "http://127.0.0.1:" + FreePorts.next();
        command.addAll(List.of(
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=http://127.0.0.1:0"));
        Path here = Path.of("");
        try (ChildProcess server =
                ChildProcess.start(command, here.toAbsolutePath(), here.resolve("server.log"), Map.of())) {
            System.out.println("server runs as " + server.pid() + ".");
            new CountDownLatch(1).await(); // until this program is killed
        }
    }

    static Optional<ProcessHandle> serverIn(String log) {
        Matcher line = STARTED.matcher(log);
        return line.find() ? ProcessHandle.of(Long.parseLong(line.group(1))) : Optional.empty();
    }
}
