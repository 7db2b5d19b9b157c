package io.kvorum.benchmarks.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.usage.ProcessUsage;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class WarmUpTest {
    private final Kvorum member = Kvorum.embedded().inMemory().port(0).start();
    private final ClientAddress address =
            new ClientAddress(URI.create(member.clientEndpoint()).getPort(), false, Optional.empty());
    private int passes;
    private double compilerSeconds;

    @AfterEach
    void stop() {
        member.close();
    }

    /** Each pass takes 100 s of CPU time, of which the compilers take the next of these. */
    private void warmUp(WarmUp warmUp, double... shares) throws Exception {
        warmUp.run(
                List.of(address),
                () -> new ServerCounters(Map.of(), 100.0 * passes, compilerSeconds, 0),
                "warm/",
                () -> {
                    member.client().put("warm/" + passes, "value");
                    compilerSeconds += shares[passes++];
                });
    }

    @Test
    void itEndsWhenTheCompilersHaveSettledAndLeavesNeitherKeysNorHistory() throws Exception {
        member.client().put("other", "stays");

        warmUp(new WarmUp(0, Double.POSITIVE_INFINITY), 40, 20, 6, 4, 1);

        assertThat(passes).isEqualTo(4);
        assertThat(address.<Long>call(60, client -> client.count("warm/"))).isZero();
        assertThat(member.client().get("other")).hasValue("stays");
        RangeRequest lastPass = BlockingClient.keysUnder("warm/").setRevision(9).build();
        assertThatThrownBy(() -> address.call(60, client -> client.range(lastPass)))
                .hasMessageContaining("compacted");
    }

    @Test
    void itIsLimitedOrSkipped() throws Exception {
        warmUp(WarmUp.NONE);
        warmUp(new WarmUp(0, Double.MIN_VALUE), 40, 40);

        assertThat(passes).isEqualTo(1);
    }

    @Test
    void theCompilersOfThisJvmAreFound() {
        assumeTrue(ProcessUsage.HAS_PROC, "there is no /proc to compare with");
        long self = ProcessHandle.current().pid();

        assertThat(ProcessUsage.compilerSeconds(self)).isPositive().isLessThan(ProcessUsage.cpuSeconds(self));
    }
}
