package io.kvorum.server.directory;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeLockedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A second process that tries to lock files on request, and keeps the locks that it gets. */
final class LockContender implements AutoCloseable {
    static final String LOCKED = "locked";
    static final String REFUSED = "refused";

    enum Kind {
        /** As a member locks its directory and its log. */
        MEMBER,
        /** As {@code kvorumutl} opens a data directory for reading. */
        READING_TOOL,
        /** Relies on the operating system's lock alone, as release 3f42e434 does, and any release in another PID namespace. */
        BLIND_MEMBER,
        /** The same, with a shared lock. */
        BLIND_READER
    }

    private final Process process;
    private final BufferedReader responses;

    LockContender() throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockContender.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        responses = process.inputReader(StandardCharsets.UTF_8);
    }

    long pid() {
        return process.pid();
    }

    String attempt(Kind kind, Path path) throws IOException {
        process.getOutputStream().write((kind + " " + path + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        return String.valueOf(responses.readLine());
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }

    public static void main(String[] arguments) throws IOException {
        List<AutoCloseable> held = new ArrayList<>();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            String[] words = request.split(" ", 2);
            Kind kind = Kind.valueOf(words[0]);
            Path path = Path.of(words[1]);
            try {
                held.add(
                        switch (kind) {
                            case MEMBER -> Volume.local().lock(path, false);
                            case READING_TOOL -> StoppedDirectory.open(path, Optional.empty(), false);
                            case BLIND_MEMBER, BLIND_READER -> lockBlindly(path, kind);
                        });
                System.out.println(LOCKED);
            } catch (VolumeLockedException | ComponentException refused) {
                System.out.println(refused.getMessage().matches(".*(in use|already locked).*") ? REFUSED : refused);
            }
        }
        System.out.println(held);
    }

    private static FileChannel lockBlindly(Path file, Kind kind) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (channel.tryLock(1 << 30, 1, kind == Kind.BLIND_READER) == null) {
            channel.close();
            throw new VolumeLockedException(file, 0);
        }
        if (kind == Kind.BLIND_MEMBER) {
            // In two containers, both members may have the same process ID.
            long sameId = ProcessHandle.current().parent().orElseThrow().pid();
            channel.truncate(channel.write(StandardCharsets.US_ASCII.encode(sameId + "\n"), 0));
        }
        return channel;
    }
}
