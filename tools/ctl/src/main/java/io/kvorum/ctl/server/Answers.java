package io.kvorum.ctl.server;

import com.google.protobuf.MessageLite;
import io.kvorum.client.error.EtcdException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Answers that come one after the other. One thread takes them; any may close.
 *
 * @param <A> an answer
 */
public abstract class Answers<A extends MessageLite> implements AutoCloseable {
    abstract Optional<A> take();

    /**
     * Waits for the next answer; null after the last one.
     *
     * @throws ServerFailure if the call was ended by an error
     */
    public @Nullable A next() {
        try {
            return take().orElse(null);
        } catch (EtcdException failure) {
            throw ServerFailure.of(failure);
        }
    }

    @Override
    public abstract void close();
}
