package io.kvorum.tck.service;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.spi.service.Service;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One instance of a service, with a record of its calls. Closing it checks that no call has ended twice. */
abstract class ServiceUnderTest implements AutoCloseable {
    static final int CALL_SECONDS = 10;

    private final AtomicReference<@Nullable RuntimeException> firstFault = new AtomicReference<>();
    private final List<List<Object>> endings = new CopyOnWriteArrayList<>();

    /** The service's thread. An exception in one of its tasks fails the test. */
    final Executor lane = task -> execute(() -> run(task));

    final CallerTracker callers = new CallerTracker();
    final PendingWork pending = new PendingWork();
    private final InnerCalls inner = new InnerCalls(lane, callers, pending);

    abstract Service service();

    abstract List<Rpc<?, ?, ?>> rpcs();

    abstract String tokenOf(String user);

    /** Runs a task on the service's thread. */
    abstract void execute(Runnable task);

    /** Starts a unary call, on the service's thread. Its response or error is added to {@code ends}. */
    abstract void send(Rpc<?, ?, ?> rpc, Message request, String token, List<Object> ends);

    /** Closes the service and its host. */
    abstract void stop();

    void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException fault) {
            noteFault(fault);
        }
    }

    void noteFault(RuntimeException fault) {
        firstFault.compareAndSet(null, fault);
    }

    /** A list for the responses and errors that end one call. */
    List<Object> newEnding() {
        List<Object> ends = new CopyOnWriteArrayList<>();
        endings.add(ends);
        return ends;
    }

    InnerCalls inner() {
        return inner;
    }

    /** Starts a call for each user, all before any inner call has ended. Returns their responses and errors. A call that is open when a task throws has failed. */
    List<Object> call(String method, Message request, String... users) {
        List<List<Object>> started = start(method, request, users);
        Await.until(
                () -> firstFault.get() != null || started.stream().noneMatch(List::isEmpty),
                CALL_SECONDS,
                "the calls of " + method + " to end");
        return started.stream()
                .map(ends -> ends.isEmpty() ? internalError(requireNonNull(firstFault.get())) : ends.get(0))
                .toList();
    }

    /** The same without waiting for the calls to end. */
    List<List<Object>> start(String method, Message request, String... users) {
        Rpc<?, ?, ?> rpc = rpcs().stream()
                .filter(declared -> declared.method().getName().equals(method) && declared.call() instanceof Rpc.Unary)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the service has no unary method " + method));
        List<String> tokens = Stream.of(users).map(this::tokenOf).toList();
        return Await.result(CompletableFuture.supplyAsync(
                () -> tokens.stream()
                        .map(token -> {
                            List<Object> ends = newEnding();
                            send(rpc, request, token, ends);
                            return ends;
                        })
                        .toList(),
                lane));
    }

    static KvorumException internalError(RuntimeException fault) {
        return KvorumException.withText(
                StatusCode.INTERNAL, "the service threw " + fault + " at " + List.of(fault.getStackTrace()));
    }

    @Override
    public void close() {
        Await.result(CompletableFuture.runAsync(() -> {}, lane));
        stop();
        assertThat(firstFault.get()).as("an exception in a task of the service").isNull();
        assertThat(endings).as("the responses and errors of each call").allMatch(ends -> ends.size() <= 1);
    }
}
