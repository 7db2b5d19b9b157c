package io.kvorum.tck.storage;

import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.tck.Await;
import io.kvorum.tck.KilledProcess;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** The process of {@link KilledProcess} that writes {@link NumberedBatches}, and says which of them are flushed. */
final class KilledStorageWriter {
    private static final int BATCHES_PER_FLUSH = 5;

    private KilledStorageWriter() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        StorageBackendContract contract = KilledProcess.contract(StorageBackendContract.class, arguments[0]);
        StorageSession session = new StorageSession(contract, contract.valueBytesRequired(), true);
        session.openAt(Path.of(arguments[1]));
        StorageBackend backend = session.backend();
        long applied = NumberedBatches.last(StorageSession.rows(backend));
        boolean heard = KilledProcess.say(applied);
        while (heard) {
            for (int i = 0; i < BATCHES_PER_FLUSH; i++) {
                backend.apply(NumberedBatches.batch(++applied));
            }
            long flushed = applied;
            CompletionStage<Void> flush = backend.flush();
            // The engine goes on while a flush is under way
            backend.apply(NumberedBatches.batch(++applied));
            Await.result(flush);
            heard = KilledProcess.say(flushed);
        }
        System.exit(0);
    }
}
