package io.kvorum.tck.wal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.KilledProcess;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** The process of {@link KilledProcess} that appends records which follow from their numbers, and says which are synced. */
final class KilledLogWriter {
    private static final int RECORDS_PER_SYNC = 7;
    private static final int RECORD_BYTES_MAX = 2_000;

    private KilledLogWriter() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        WriteAheadLogContract contract = KilledProcess.contract(WriteAheadLogContract.class, arguments[0]);
        WalSession session = new WalSession(contract, Path.of(arguments[1]));
        session.openAfterCrash();
        WriteAheadLog log = session.log();
        boolean heard = KilledProcess.say(log.appendedLsn());
        while (heard) {
            for (int i = 0; i < RECORDS_PER_SYNC; i++) {
                long lsn = log.appendedLsn() + 1;
                log.append((byte) lsn, payload(lsn));
            }
            heard = KilledProcess.say(log.sync());
        }
        System.exit(0);
    }

    static WalRecord record(long lsn) {
        return new WalRecord(lsn, (byte) lsn, payload(lsn));
    }

    private static Bytes payload(long lsn) {
        SplittableRandom random = new SplittableRandom(lsn);
        byte[] payload = new byte[random.nextInt(RECORD_BYTES_MAX)];
        random.nextBytes(payload);
        return Bytes.wrap(payload);
    }
}
