package io.kvorum.wal.chronicle;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A second process with what a log needs: flags and Chronicle's jars for one, neither of them for the other. */
final class ChildJvm {
    private static final List<String> FLAGS = List.of(
            "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED");

    /** Part of their path in a Maven repository. */
    private static final String CHRONICLE_JARS = "openhft";

    private ChildJvm() {}

    static Process start(LogKind kind, Class<?> program, String... arguments) throws IOException {
        return builder(kind, program, arguments).start();
    }

    private static ProcessBuilder builder(LogKind kind, Class<?> program, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        if (kind == LogKind.CHRONICLE) {
            command.addAll(FLAGS);
        }
        command.addAll(List.of(
                "-XX:+ErrorFileToStdout",
                "-XX:-CreateCoredumpOnCrash",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", classPath(kind), program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    }

    private static String classPath(LogKind kind) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> kind == LogKind.CHRONICLE || !entry.contains(CHRONICLE_JARS))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** What the program prints where the system speaks another language. */
    static String runIn(String language, Class<?> program, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = builder(LogKind.CHRONICLE, program, arguments);
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().put("LANGUAGE", language);
        return output(builder.start());
    }

    /** The program's output in a JVM that has the jars for this log, but no flags. */
    static String runWithoutFlags(LogKind kind, Class<?> program, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = builder(kind, program, arguments);
        builder.command().removeAll(FLAGS);
        return output(builder.start());
    }

    /** What the program prints. */
    static String run(LogKind kind, Class<?> program, String... arguments) throws IOException, InterruptedException {
        return output(start(kind, program, arguments));
    }

    private static String output(Process process) throws IOException, InterruptedException {
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
