package io.kvorum.e2e.storage;

import io.kvorum.e2e.fixtures.Programs;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** The oldest and the newest etcd whose directories are migrated. */
enum EtcdRelease {
    DEBIAN,
    ETCD_3_7;

    /** Skips the test if the program is not installed. */
    Path program() {
        if (this == DEBIAN) {
            return Programs.require("etcd");
        }
        String program = System.getProperty("kvorum.etcd37", "");
        Assumptions.assumeFalse(program.isEmpty(), "program etcd 3.7 is not named by -Dkvorum.etcd37");
        return Path.of(program);
    }
}
