package io.kvorum.spi.decorator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A decorator that is no codec gets rows whose keyspace the storage has only guessed. */
final class DecoratedRescueTest {
    private static final Keyspace GUESS = new Keyspace("guess", Keyspace.KeyShape.upTo(8), Keyspace.SizeClass.SMALL);
    private static final Bytes KEY = Bytes.utf8("key");

    @Test
    void aDecoratorMayWriteWhenItIsCreated() {
        assertThat(matches(storage -> {
                    storage.apply(new WriteBatch().put(GUESS, KEY, KEY));
                    storage.flush().toCompletableFuture().join();
                    return storage;
                }))
                .isTrue();
    }

    @Test
    void anyExceptionRejectsTheGuess() {
        assertThat(matches(storage -> new Failing(storage, new IllegalStateException("bad tag"))))
                .isFalse();
    }

    @Test
    void aMissingKeyIsNoWrongGuess() {
        ComponentException missing = new ComponentException("the key is missing");

        assertThatThrownBy(() -> matches(storage -> new Failing(storage, missing)))
                .isSameAs(missing);
    }

    private static boolean matches(UnaryOperator<StorageBackend> decorate) {
        AtomicBoolean result = new AtomicBoolean();
        Decorators.rescue(
                formats -> {
                    result.set(formats.matches(GUESS, KEY, KEY));
                    return Optional.empty();
                },
                decorate,
                (keyspace, key, value) -> true);
        return result.get();
    }

    private static final class Failing extends StorageDecorator implements StorageSnapshot {
        private final RuntimeException failure;

        Failing(StorageBackend storage, RuntimeException failure) {
            super(storage);
            this.failure = failure;
        }

        @Override
        public StorageSnapshot snapshot() {
            return this;
        }

        @Override
        public Bytes get(Keyspace keyspace, Bytes key) {
            throw failure;
        }

        @Override
        public long approximateBytes() {
            return 0;
        }
    }
}
