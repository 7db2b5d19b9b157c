package io.kvorum.benchmarks.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class MaskedUrlsTest {
    @Test
    void theUrlsForMessagesHaveNoPassword() {
        EndpointOptions options =
                CommandLine.populateCommand(new EndpointOptions(), "--endpoints=http://root:hunter2@a.test:1,b.test:2");
        assertThat(options.urls()).containsExactly("http://root:******@a.test:1", "b.test:2");
    }

    @Test
    void aPasswordMayContainCommas() {
        EndpointOptions options = CommandLine.populateCommand(
                new EndpointOptions(), "--endpoints=http://root:hun,ter,2@a.test:1,b.test:2");
        assertThat(options.urls()).containsExactly("http://root:******@a.test:1", "b.test:2");
    }
}
