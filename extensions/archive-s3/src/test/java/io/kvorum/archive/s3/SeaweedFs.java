package io.kvorum.archive.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** A real S3 server on the loopback interface, with one bucket. */
final class SeaweedFs implements AutoCloseable {
    static final String BUCKET = "backups";
    static final AwsCredentials CREDENTIALS = AwsBasicCredentials.create("test-key-id", "test-secret");

    private final int port = FreePorts.next();
    private final List<Path> sockets = new ArrayList<>(); // No flag moves these
    private final ChildProcess process;

    /** Skips the calling test if the program is missing. */
    SeaweedFs(Path directory) throws IOException {
        Optional<Path> program = Arrays.stream(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "weed"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "program weed is not installed (conda-forge: seaweedfs)");
        Path users = Files.writeString(directory.resolve("users.json"), """
                {"identities": [{"name": "test", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
                  "actions": ["Admin"]}]}""".formatted(
                        CREDENTIALS.accessKeyId(), CREDENTIALS.secretAccessKey()));
        List<String> command = new ArrayList<>(List.of(
                program.get().toString(),
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=256",
                "-volume.minFreeSpace=0",
                "-filer",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=" + users,
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0"));
        for (String service : List.of("master", "volume", "filer", "s3")) {
            int grpcPort = FreePorts.next();
            command.add("-" + service + ".port=" + (service.equals("s3") ? port : FreePorts.next()));
            command.add("-" + service + ".port.grpc=" + grpcPort);
            sockets.add(Path.of("/tmp/seaweedfs-" + service + "-grpc-" + grpcPort + ".sock"));
        }
        process = ChildProcess.start(command, directory, directory.resolve("log"), Map.of());
        Await.until(process::log, () -> {
            assertThat(process.isAlive()).as(process::log).isTrue();
            String log = process.log();
            return log.contains("added volume server") && log.contains("Start Seaweed S3 API Server");
        });
        try (Bucket bucket = bucket(newUrl(port), CREDENTIALS)) {
            bucket.send("create", "", s3 -> s3.createBucket(request -> request.bucket(BUCKET)));
            // For its first 15 s, the server holds back every write but the first. Tests with short timeouts must not
            // see that.
            for (int i = 0; i < 2; i++) {
                new S3Store(bucket, 1).put("warm-up", out -> out.write(1));
            }
        }
    }

    int port() {
        return port;
    }

    /** The URL of an unused prefix, behind a loopback port. */
    static String newUrl(int port) {
        return "s3://" + BUCKET + "/" + UUID.randomUUID() + "?region=us-east-1&endpoint=http://127.0.0.1:" + port;
    }

    static Bucket bucket(String url, AwsCredentials credentials) {
        return new Bucket(S3Location.parse(URI.create(url)), StaticCredentialsProvider.create(credentials));
    }

    /** The keys of the multipart uploads below a URL's prefix that were neither completed nor aborted. */
    List<String> openUploads(String url) throws IOException {
        String prefix = S3Location.parse(URI.create(url)).prefix();
        try (Bucket bucket = bucket(newUrl(port), CREDENTIALS)) {
            return bucket
                    .send("list", "", s3 -> s3.listMultipartUploads(request -> request.bucket(BUCKET)))
                    .uploads()
                    .stream()
                    .map(MultipartUpload::key)
                    .filter(key -> key.startsWith(prefix))
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        process.close();
        for (Path socket : sockets) {
            Files.deleteIfExists(socket);
        }
    }
}
