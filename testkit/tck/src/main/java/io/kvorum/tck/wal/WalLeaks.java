package io.kvorum.tck.wal;

import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.search.Leaks;

/** Every operation that may acquire something, ended in every possible way (WAL-12). */
final class WalLeaks {
    private static final int READS = 5_000;
    private static final int SYNCS = 150;
    private static final int RECORDS = 8;

    private WalLeaks() {}

    static void check(WriteAheadLogContract contract, Leaks leaks) {
        try (WalSession session = new WalSession(contract, leaks.begin("WAL-12"))) {
            WriteAheadLog log = session.open();
            session.appendMany(RECORDS, 100);
            log.sync();
            leaks.repeat("read() to the end", READS, () -> session.read(1, 100, Long.MAX_VALUE));
            leaks.repeat("read() up to maxRecords", READS, () -> session.read(1, 2, Long.MAX_VALUE));
            leaks.repeat("read() up to maxBytes", READS, () -> session.read(1, 100, 250));
            leaks.repeat("read() after the end", READS, () -> session.read(RECORDS + 1, 100, Long.MAX_VALUE));
            leaks.repeat("read() below firstLsn()", READS, () -> readReleased(session));
            leaks.repeat("sync() without new records", SYNCS, log::sync);
            // Large enough to fill many segments, if the contract class configures small ones.
            int bytes = Math.min(64 << 10, contract.recordBytesRequired());
            leaks.repeat("append(), sync(), read() and releaseBefore()", 4 * SYNCS, () -> use(session, bytes));
            log.close();
            // The log is closed whenever resources are counted, because it may keep a file open for each earlier start.
            leaks.repeat("opening, using and closing the log", SYNCS / 5, () -> {
                session.reopen();
                use(session, 100);
                session.log().close();
            });
        }
    }

    private static void readReleased(WalSession session) {
        try {
            session.read(0, 1, 1);
        } catch (IllegalArgumentException expected) {
            // The member sends a snapshot instead.
        }
    }

    private static void use(WalSession session, int bytes) {
        long lsn = session.appendMany(1, bytes).get(0).lsn();
        session.log().sync();
        session.read(lsn, 1, 1);
        session.log().releaseBefore(lsn);
    }
}
