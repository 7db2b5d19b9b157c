package io.kvorum.journal.postgres;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The sample that a member of commit 95869e94 wrote: schema version 1, at epoch 2, with entries 14 to 24 and a snapshot of entry 15. */
final class EarlierTables {
    static final long CLUSTER = 0x357e8a06d0ed908dL;
    /** The ids of member and cluster derive from it. Nothing connects to it, as the cluster has one member. */
    static final String PEER_URL = "http://127.0.0.1:27943";

    private EarlierTables() {}

    static void load(RealPostgres postgres, String prefix) throws IOException {
        load(postgres, prefix, "/95869e94/tables.sql");
    }

    /** Loads any sample, such as that of a later schema version. */
    static void load(RealPostgres postgres, String prefix, String sample) throws IOException {
        try (InputStream sql = Objects.requireNonNull(EarlierTables.class.getResourceAsStream(sample), sample)) {
            postgres.execute(new String(sql.readAllBytes(), StandardCharsets.UTF_8).replace("kvorum_", prefix + "_"));
        }
    }

    static InputStream resource(String name) {
        return Objects.requireNonNull(EarlierTables.class.getResourceAsStream("/95869e94/" + name), name);
    }
}
