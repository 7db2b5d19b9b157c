package io.kvorum.server.member;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;

/**
 * Refuses a log that remembers beside a storage that forgets, and the reverse: after a restart one would miss what the
 * other has given up.
 */
record DurabilityCheck(WalOpener opener, String wal, StorageBackend backend, String storage) implements WalOpener {
    @Override
    public WriteAheadLog open(RecordVisitor replay) {
        WriteAheadLog log = opener.open(replay);
        if (log.limits().durable() != backend.limits().durable()) {
            boolean logForgets = !log.limits().durable();
            log.close();
            throw new ComponentException("write-ahead log " + wal + (logForgets ? " loses its data" : " keeps its data")
                    + " when the process exits, but storage " + storage
                    + (logForgets ? " keeps its data" : " loses its data")
                    + "; set --wal and --storage so that both are persistent or both are in memory");
        }
        return log;
    }

    @Override
    public boolean view(RecordVisitor records) {
        return opener.view(records);
    }

    @Override
    public boolean rescue(RecordVisitor records) {
        return opener.rescue(records);
    }
}
