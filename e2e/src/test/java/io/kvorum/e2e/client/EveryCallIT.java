package io.kvorum.e2e.client;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With the machine's etcd, which is Debian's 3.4 where it is installed, and with {@code -Dkvorum.etcd37=PROGRAM} with another one. */
@Timeout(180)
class EveryCallIT {
    @TempDir
    Path directory;

    @Test
    void anOldEtcdAnswers() {
        answers(Programs.require("etcd"));
    }

    @Test
    void aNewEtcdAnswers() {
        String program = System.getProperty("kvorum.etcd37", "");
        Assumptions.assumeFalse(program.isEmpty(), "program etcd 3.7 is not named by -Dkvorum.etcd37");
        answers(Path.of(program));
    }

    private void answers(Path program) {
        try (RealEtcd etcd = RealEtcd.start(program, directory)) {
            EveryCall.at(etcd.endpoint());
        }
    }
}
