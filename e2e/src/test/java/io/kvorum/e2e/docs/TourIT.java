package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.Shell;
import io.kvorum.e2e.fixtures.Typed;
import io.kvorum.examples.embedding.Embedding;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The tour of one member shows what its commands print, and the embedded server of docs/embedding.md answers. */
final class TourIT {
    private static final Page TOUR = Page.of("docs/tour.md");

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init") // the test starts it
    private ServerProcess server;

    /** One member for all blocks, in the order of the page: what a block shows follows from those before it. */
    @TestFactory
    Stream<DynamicTest> theTourShowsWhatTheCommandsPrint() {
        PackagedServer.require();
        server = ServerProcess.in(directory).start();
        return TOUR.blocks("console").stream()
                .filter(block -> block.section().equals("One member"))
                .map(block -> dynamicTest(block.heading(), () -> type(block.code())));
    }

    private void type(String code) {
        String address = server.endpoint().replace("http://", "");
        new Shell(server.directory())
                .variable("PATH", PackagedServer.HOME.resolve("bin") + ":" + System.getenv("PATH"))
                .variable("JAVA_HOME", System.getProperty("java.home"))
                .variable("ETCDCTL_ENDPOINTS", address)
                .variable("ETCDCTL_COMMAND_TIMEOUT", "60s")
                .type(Typed.in(code.replace("localhost:2379", address)));
    }

    @Test
    @Tag("smoke")
    void theEmbeddedServerAnswers() throws Exception {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Embedding.main(new String[0]);
        } finally {
            System.setOut(console);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("\"revision\":\"2\"");
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }
}
