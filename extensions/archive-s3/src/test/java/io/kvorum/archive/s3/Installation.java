package io.kvorum.archive.s3;

import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The packaged server and tools, with the packaged plug-in and credentials in their environment. */
final class Installation {
    private final Path directory;
    private final Path programs;
    private final Map<String, String> environment;

    Installation(Path directory) throws IOException {
        this.directory = directory;
        String version = Files.readString(Path.of("pom.xml")).split("</?version>", 3)[1];
        this.programs =
                Path.of("../../distribution/target/kvorum-" + version, "bin").toAbsolutePath();
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        Files.createSymbolicLink(plugins.resolve("s3"), Path.of("target/plugin").toRealPath());
        this.environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "KVORUM_JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1",
                "KVORUM_WARM_UP", "0s",
                "KVORUM_PREPARE_AFTER", "0s",
                "KVORUM_PLUGIN_DIR", plugins.toString(),
                "AWS_ACCESS_KEY_ID", SeaweedFs.CREDENTIALS.accessKeyId(),
                "AWS_SECRET_ACCESS_KEY", SeaweedFs.CREDENTIALS.secretAccessKey(),
                "AWS_SESSION_TOKEN", "",
                "AWS_EC2_METADATA_DISABLED", "true");
    }

    ChildProcess start(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(programs.resolve(program).toString()));
        command.addAll(List.of(arguments));
        return ChildProcess.start(command, directory, directory.resolve(program + ".log"), environment);
    }
}
