package io.kvorum.benchmarks.usage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** What a process has used, read from {@code /proc}. Without that, {@link PortableUsage} stands in where it can. */
public final class ProcessUsage {
    public static final double TICKS_PER_SECOND = 100;

    /** Places after the program's name in {@code stat}; the times stand side by side. */
    private static final int USER_TIME = 11;

    private static final int SYSTEM_TIME_OF_CHILDREN = 14;

    public static final boolean HAS_PROC = Files.isReadable(Path.of("/proc/self/stat"));

    private ProcessUsage() {}

    /** User and system time so far, in seconds, with that of children that have ended: scripts start programs. */
    public static double cpuSeconds(long pid) {
        if (!HAS_PROC) {
            return PortableUsage.cpuSeconds(pid);
        }
        String stat = read(pid, "stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return IntStream.rangeClosed(USER_TIME, SYSTEM_TIME_OF_CHILDREN)
                        .mapToLong(field -> Long.parseLong(fields[field]))
                        .sum()
                / TICKS_PER_SECOND;
    }

    /** Resident memory in bytes. */
    public static long residentBytes(long pid) {
        return HAS_PROC ? bytes(read(pid, "status"), "VmRSS:") : PortableUsage.residentBytes(pid);
    }

    /** Bytes that the process has caused to be written to storage so far, also through mapped files. Needs {@link #HAS_PROC}. */
    public static long writtenBytes(long pid) {
        return ioBytes(pid, "write_bytes:");
    }

    /** Bytes that the process has read from a device so far, also through mapped files. Needs {@link #HAS_PROC}. */
    public static long readBytes(long pid) {
        return ioBytes(pid, "read_bytes:");
    }

    private static long ioBytes(long pid, String name) {
        return read(pid, "io")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    /** Resident memory by what is behind it; the kernel walks all pages for it. */
    static ResidentMemory memory(long pid) {
        String pages = read(pid, "smaps_rollup");
        return new ResidentMemory(bytes(pages, "Rss:"), bytes(pages, "Anonymous:"));
    }

    /** How many files, connections among them, a process may have open. */
    public static long openFilesMax(long pid) {
        if (!HAS_PROC) {
            return Long.MAX_VALUE;
        }
        return read(pid, "limits")
                .lines()
                .filter(line -> line.startsWith("Max open files"))
                .mapToLong(line -> Long.parseLong(line.split(" {2,}")[1]))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The line that begins so, of a file that counts in kB. */
    private static long bytes(String file, String name) {
        return file.lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .findFirst()
                .orElse(0);
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/" + file));
        } catch (IOException gone) {
            throw new UncheckedIOException("process " + pid + " cannot be looked at", gone);
        }
    }
}
