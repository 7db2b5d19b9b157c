package io.kvorum.e2e.packages;

import io.kvorum.e2e.Programs;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The Helm chart as it stands in the sources. */
public final class Chart {
    static final Path SOURCES = Path.of("..", "distribution", "src", "main", "chart");

    private Chart() {}

    /**
     * Writes the objects of a release named {@code kvorum} in the namespace {@code default}; skips the calling test without {@code helm}.
     *
     * @param directory for the file
     * @param values such as {@code replicas=1}
     */
    public static Path render(Path directory, String... values) throws IOException {
        return template(
                directory, Stream.of(values).map(value -> "--set=" + value).toList());
    }

    /** The specification of the members' pods, for these options of {@code helm template}. */
    static Tree podSpec(Path directory, String... options) throws IOException {
        return Tree.read(template(directory, List.of(options)), "StatefulSet").at("spec", "template", "spec");
    }

    /**
     * Runs {@code helm template} with these options and returns the file of manifests.
     *
     * @throws AssertionError with Helm's output if it rejects the values
     */
    static Path template(Path directory, List<String> options) throws IOException {
        Path helm = Programs.require("helm");
        Path chart = copy(directory);
        List<String> command = new ArrayList<>(List.of(helm.toString(), "template", "kvorum", chart.toString()));
        command.addAll(options);
        Path objects = directory.resolve("objects.yaml");
        try (ChildProcess process = ChildProcess.start(command, directory, objects, Map.of())) {
            if (process.exitStatus() != 0) {
                throw new AssertionError(process.log());
            }
        }
        return objects;
    }

    /** Copies the chart below a directory with a version that Helm accepts, and returns the copy. */
    public static Path copy(Path directory) throws IOException {
        Path chart = directory.resolve("chart");
        try (var files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = chart.resolve(SOURCES.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file).replace("${project.version}", "1.0.0"));
            }
        }
        return chart;
    }
}
