package io.kvorum.server.offline;

import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.wal.RecordVisitor;
import java.nio.file.Path;

/** The data of a member that does not run, in the hands of a program. One thread. */
public interface StoppedMember extends AutoCloseable {
    /** Whose they are. */
    MemberIdentity identity();

    /** The algorithm that wrote the log, and can say what its records mean. */
    ConsensusFactory consensus();

    /** The rows; opened by the first call. They may lie behind the log, as a member stores them durably from time to time only. */
    StorageBackend storage();

    /** Where the rows are. */
    Path storageDirectory();

    /** Hands over the records of the log; none if there is no log. May be repeated. */
    void readLog(RecordVisitor records);

    /** The same for a log that {@link #readLog} refuses: each record that can still be read; where some are missing, their numbers are. */
    void rescueLog(RecordVisitor records);

    /** Lets others use the directory. */
    @Override
    void close();
}
