package io.kvorum.benchmarks.disk;

import io.kvorum.benchmarks.server.ServerOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A private mount namespace with a tmpfs for disk images. The process that holds it exits when its input pipe closes, so the kernel
 * releases the mounts, loop devices and images even if this JVM is killed.
 */
final class PrivateMounts implements Mounts, AutoCloseable {
    private static final String HOLD = "mount -t tmpfs -o mode=0700 tmpfs \"$0\" && echo ready && exec cat";

    private final Path directory;
    private final Process holder;

    PrivateMounts() throws IOException {
        directory = Files.createTempDirectory("kvorum-disks-").toRealPath();
        holder = new ProcessBuilder(
                        "unshare", "--mount", "--propagation=private", "sh", "-c", HOLD, directory.toString())
                .redirectErrorStream(true)
                .start();
        String line = holder.inputReader(StandardCharsets.UTF_8).readLine();
        if (!"ready".equals(line)) {
            close();
            throw new IOException(line);
        }
    }

    /** Why this machine cannot mount these file systems or run these further programs; empty if it can. */
    static Optional<String> obstacle(List<FileSystemType> types, String... programs) {
        List<String> missing = new ArrayList<>(List.of("unshare", "nsenter", "setpriv", "mount", "findmnt", "losetup"));
        missing.addAll(List.of(programs));
        types.forEach(type -> missing.add("mkfs." + type));
        missing.removeIf(program -> ServerOptions.onPath(program).isPresent());
        if (!missing.isEmpty()) {
            return Optional.of("this check needs Linux, root, and these programs on the PATH: "
                    + String.join(", ", missing) + ".");
        }
        try (PrivateMounts mounts = new PrivateMounts()) {
            for (FileSystemType type : types) {
                new LoopDisk(mounts, type.toString(), type, 320).close();
            }
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(
                    "not permitted to mount a file system; run as root, and in a container with --privileged ("
                            + refused.getMessage() + ").");
        }
    }

    /** The root of the tmpfs. Outside the namespace, it is an empty directory. */
    Path directory() {
        return directory;
    }

    /** The kernel kills the command when the thread that started it exits, so that the command cannot keep the namespace alive. */
    @Override
    public List<String> commandPrefix() {
        return List.of("nsenter", "--target=" + pid(), "--mount", "--wd", "setpriv", "--pdeathsig=KILL");
    }

    @Override
    public Path fromOutside(Path path) {
        return Path.of("/proc/" + pid() + "/root" + path);
    }

    private long pid() {
        if (!holder.isAlive()) {
            throw new IllegalStateException("the mount namespace of " + directory + " no longer exists");
        }
        return holder.pid();
    }

    @Override
    public void close() throws IOException {
        holder.destroyForcibly().onExit().join();
        Files.delete(directory);
    }
}
