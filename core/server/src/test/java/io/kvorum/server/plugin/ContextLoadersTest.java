package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ProposalListener;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The wrappers that set a plug-in's context class loader change nothing else. */
@Timeout(60)
final class ContextLoadersTest {
    private final ClassLoader plugin = new PluginClassLoader(
            new PluginFiles(Path.of("plugin.jar"), List.of()), getClass().getClassLoader(), Optional.empty());

    /** Java 25 completes the read on a thread that refuses a context class loader. */
    @Test
    void anInterceptorMayProceedInACompletionHandler(@TempDir Path directory) throws Exception {
        try (var file = AsynchronousFileChannel.open(Files.writeString(directory.resolve("rules"), "allow"))) {
            assertProceedsOn(task -> file.read(ByteBuffer.allocate(8), 0, task, new RunAttachment()));
        }
    }

    /** A cleaner's thread refuses one on every Java. */
    @Test
    void anInterceptorMayProceedOnAThreadThatRefusesAContextClassLoader() throws Exception {
        assertProceedsOn(this::runInCleaner);
    }

    @Test
    void anAuthenticatorMayBeCalledOnSuchAThread() throws Exception {
        var user = CompletableFuture.supplyAsync(
                () -> PluginCode.call(plugin, () -> "the authenticator", () -> "alice"), this::runInCleaner);

        assertThat(user.get()).isEqualTo("alice");
    }

    @Test
    void aChannelIsTheSameObjectForTheSameName() {
        Map<String, PeerChannel> channels = Map.of("a", idle(PeerChannel.class), "b", idle(PeerChannel.class));
        PeerTransport transport =
                implement(PeerTransport.class, (self, method, arguments) -> channels.get(arguments[0]));

        PeerTransport peers = ContextLoaders.lend(PeerTransport.class, transport, plugin);

        assertThat(peers.channel("a") == peers.channel("a")).isTrue();
        assertThat(peers.channel("a") == peers.channel("b")).isFalse();
    }

    /** Without the listener, a request that was under way during a leader change times out. */
    @Test
    void aConsensusRecognisesAProposalListener() {
        List<Object> callbacks = new ArrayList<>();
        Consensus consensus = implement(Consensus.class, (self, method, arguments) -> callbacks.add(arguments[2]));

        ContextLoaders.bind(Consensus.class, consensus, plugin)
                .propose(Bytes.EMPTY, ProposalKind.CLIENT, idle(ProposalListener.class));

        assertThat(callbacks.get(0) instanceof ProposalListener).isTrue();
    }

    @Test
    void everyMethodOfACursorHasTheContextClassLoader() {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        List<ClassLoader> seen = new ArrayList<>();
        RowCursor rows = implement(RowCursor.class, (self, method, arguments) -> {
            seen.add(Thread.currentThread().getContextClassLoader());
            return method.getName().equals("next") ? true : Bytes.EMPTY;
        });
        StorageBackend storage = implement(StorageBackend.class, (self, method, arguments) -> rows);

        try (RowCursor cursor =
                ContextLoaders.bind(StorageBackend.class, storage, plugin).scan(null, null, false, 1)) {
            assertThat(List.of(cursor.next(), cursor.key(), cursor.value()))
                    .containsExactly(true, Bytes.EMPTY, Bytes.EMPTY);
        }

        assertThat(seen).hasSize(4).containsOnly(plugin);
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
    }

    /** Kotlin throws checked exceptions without declaring them. Some log lines show only the message of the proxy's wrapper. */
    @Test
    void theWrapperOfAnUndeclaredExceptionHasItsText() {
        IOException full = new IOException("No space left on device");
        Interceptor interceptor = ContextLoaders.bind(Interceptor.class, call -> throwUndeclared(full), plugin);

        assertThatThrownBy(() -> interceptor.intercept(idle(Call.class)))
                .hasMessage(full.toString())
                .cause()
                .isSameAs(full);
    }

    @Test
    void declaredAndUncheckedExceptionsAreNotWrapped() {
        for (Throwable failure : List.of(new IOException(), new IllegalStateException(), new LinkageError())) {
            AutoCloseable resource = ContextLoaders.bind(AutoCloseable.class, () -> throwUndeclared(failure), plugin);

            assertThatThrownBy(resource::close).isSameAs(failure);
        }
    }

    @SuppressWarnings("unchecked") // the compiler infers RuntimeException
    private static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    private void assertProceedsOn(Executor thread) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Interceptor last = ContextLoaders.bind(Interceptor.class, Call::proceed, plugin);
        Interceptor first = call -> thread.execute(() -> {
            try {
                call.proceed();
            } catch (RuntimeException failure) {
                outcome.completeExceptionally(failure);
            }
        });
        Call second = implement(Call.class, (self, method, arguments) -> outcome.complete(method.getName()));

        ContextLoaders.bind(Interceptor.class, first, plugin)
                .intercept(implement(Call.class, (self, method, arguments) -> {
                    last.intercept(second);
                    return null;
                }));

        assertThat(outcome.get()).isEqualTo("proceed");
    }

    private void runInCleaner(Runnable task) {
        var unused = Cleaner.create().register(new Object(), task);
        System.gc();
    }

    private static <T> T idle(Class<T> type) {
        return implement(type, (self, method, arguments) -> null);
    }

    private static <T> T implement(Class<T> type, InvocationHandler methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }

    private static final class RunAttachment implements CompletionHandler<Integer, Runnable> {
        @Override
        public void completed(Integer bytes, Runnable task) {
            task.run();
        }

        @Override
        public void failed(Throwable failure, Runnable task) {
            throw new AssertionError(failure);
        }
    }
}
