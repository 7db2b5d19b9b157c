package io.kvorum.tck.service;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A service on a thread of its own, over scripted inner services. Closing it checks that no call has ended twice. */
final class ServiceUnderTest implements AutoCloseable {
    private static final int CALL_SECONDS = 10;

    private record Context(NodeRuntime runtime, Services services, Executor executor) implements ServiceContext {}

    private final ThreadedRuntime runtime = new ThreadedRuntime(Path.of("unused"));
    private final Lane queue = runtime.lane("service", 10_000);
    private final AtomicReference<@Nullable RuntimeException> firstFault = new AtomicReference<>();
    private final Executor lane = task ->
            assertThat(queue.offer(() -> run(task))).as("room for another task").isTrue();
    private final InnerCalls inner = new InnerCalls(lane);
    private final List<List<Object>> endings = new CopyOnWriteArrayList<>();
    private final Service service;
    private final List<Rpc<?, ?, ?>> rpcs;

    ServiceUnderTest(ServiceFactory factory, Config config, Services services) {
        service = factory.create(config, new Context(runtime, inner.before(services), lane));
        rpcs = service.rpcs();
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException fault) {
            firstFault.compareAndSet(null, fault);
        }
    }

    Service service() {
        return service;
    }

    List<Rpc<?, ?, ?>> rpcs() {
        return rpcs;
    }

    InnerCalls inner() {
        return inner;
    }

    /** Starts a call for each token, all before any inner call has ended. Returns their responses and errors. A call that is open when a task throws has failed. */
    List<Object> call(String method, Message request, String... tokens) {
        List<List<Object>> started = start(method, request, tokens);
        Await.until(
                () -> firstFault.get() != null || started.stream().noneMatch(List::isEmpty),
                CALL_SECONDS,
                "the calls of " + method + " to end");
        return started.stream()
                .map(ends -> ends.isEmpty() ? internalError(requireNonNull(firstFault.get())) : ends.get(0))
                .toList();
    }

    /** The same without waiting for the calls to end. */
    List<List<Object>> start(String method, Message request, String... tokens) {
        Rpc<?, ?, ?> rpc = rpcs.stream()
                .filter(declared -> declared.method().getName().equals(method) && declared.call() instanceof Rpc.Unary)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the service has no unary method " + method));
        return Await.result(CompletableFuture.supplyAsync(
                () -> List.of(tokens).stream()
                        .map(token -> startOne(rpc, request, token))
                        .toList(),
                lane));
    }

    @SuppressWarnings("unchecked") // a sample of another type fails the test
    private <S, Q extends Message, A> List<Object> startOne(Rpc<S, Q, A> rpc, Message request, String token) {
        List<Object> ends = new CopyOnWriteArrayList<>();
        endings.add(ends);
        RequestContext context = RequestContext.background(RequestContext.NO_DEADLINE, Optional.of(token), lane);
        try {
            ((Rpc.Unary<S, Q, A>) rpc.call())
                    .call(rpc.service().cast(service), context, (Q) request, Reply.of(ends::add, ends::add));
        } catch (KvorumException refusal) {
            ends.add(refusal);
        } catch (RuntimeException fault) {
            // As in a server, it fails only this call.
            ends.add(internalError(fault));
        }
        return ends;
    }

    private static KvorumException internalError(RuntimeException fault) {
        return KvorumException.withText(
                StatusCode.INTERNAL, "the service threw " + fault + " at " + List.of(fault.getStackTrace()));
    }

    @Override
    public void close() {
        Await.result(CompletableFuture.runAsync(() -> {}, lane));
        service.close();
        runtime.close();
        assertThat(firstFault.get()).as("an exception in a task of the service").isNull();
        assertThat(runtime.haltReason()).as("an error in a task of the service").isNull();
        assertThat(endings).as("the responses and errors of each call").allMatch(ends -> ends.size() <= 1);
    }
}
