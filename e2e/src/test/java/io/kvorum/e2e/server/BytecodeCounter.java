package io.kvorum.e2e.server;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.StepRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Counts the bytecodes that some threads of a child JVM execute, by stepping through them as a debugger does. */
final class BytecodeCounter implements AutoCloseable {
    private static final long QUIET_MILLISECONDS = 50;

    private final VirtualMachine machine;

    /** Attaches to a JVM that was started with {@link #option}. */
    BytecodeCounter(int port, String threadPrefix) throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
        machine = connector.attach(arguments);
        for (ThreadReference thread : machine.allThreads()) {
            if (thread.name().startsWith(threadPrefix)) {
                StepRequest steps = machine.eventRequestManager()
                        .createStepRequest(thread, StepRequest.STEP_MIN, StepRequest.STEP_INTO);
                steps.setSuspendPolicy(EventRequest.SUSPEND_NONE);
                steps.enable();
            }
        }
    }

    static String option(int port) {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:" + port;
    }

    /**
     * The count until the work is done and the threads are quiet. An event loop that runs no channel handler is left out: only timers wake it,
     * and more of them fire during a call on a slower machine.
     */
    long during(Runnable work) throws InterruptedException {
        CompletableFuture<Void> done = CompletableFuture.runAsync(work, task -> new Thread(task).start());
        Map<ThreadReference, Long> counts = new HashMap<>();
        Set<ThreadReference> serving = new HashSet<>();
        while (true) {
            EventSet steps = machine.eventQueue().remove(QUIET_MILLISECONDS);
            if (steps != null) {
                for (Event event : steps) {
                    if (event instanceof StepEvent step) {
                        counts.merge(step.thread(), 1L, Long::sum);
                        if (step.location().declaringType().name().endsWith("ChannelHandlerContext")) {
                            serving.add(step.thread());
                        }
                    }
                }
            } else if (done.isDone()) {
                done.join();
                return serving.stream().mapToLong(counts::get).sum();
            }
        }
    }

    @Override
    public void close() {
        machine.dispose();
    }
}
