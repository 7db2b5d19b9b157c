package io.kvorum.tck.wal;

import io.kvorum.spi.Bytes;
import io.kvorum.tck.search.Differences;

/** A record as a test remembers it. */
record WalRecord(long lsn, byte type, Bytes payload) {
    String text() {
        return payload.toUtf8();
    }

    @Override
    public String toString() {
        return "LSN " + lsn + " of type " + type + ": " + Differences.brief(payload);
    }
}
