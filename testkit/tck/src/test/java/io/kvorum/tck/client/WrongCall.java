package io.kvorum.tck.client;

import io.kvorum.api.CallMemory;
import io.kvorum.api.RequestContext;
import io.kvorum.spi.runtime.MemoryBudget;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A call as a wrong transport shows it to its service. */
record WrongCall(RequestContext right, ClientFlaw flaw, MemoryBudget budget) implements RequestContext {
    @Override
    public long deadlineNanos() {
        long deadline = right.deadlineNanos();
        return flaw == ClientFlaw.CLI_2_READS_ANOTHER_CLOCK && deadline != NO_DEADLINE
                ? deadline - TimeUnit.HOURS.toNanos(1)
                : deadline;
    }

    @Override
    public String peerAddress() {
        return flaw == ClientFlaw.CLI_10_HIDES_THE_CALLER ? "" : right.peerAddress();
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return right.certificateChain();
    }

    @Override
    public Optional<String> token() {
        return flaw == ClientFlaw.CLI_10_HIDES_THE_CALLER ? Optional.empty() : right.token();
    }

    @Override
    public boolean requireLeader() {
        return right.requireLeader();
    }

    @Override
    public boolean gateway() {
        return right.gateway();
    }

    @Override
    public boolean cancelled() {
        return flaw != ClientFlaw.CLI_2_TELLS_NOBODY && right.cancelled();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return flaw == ClientFlaw.CLI_2_TELLS_NOBODY ? () -> {} : right.onCancel(action);
    }

    @Override
    public Executor homeExecutor() {
        return right.homeExecutor();
    }

    @Override
    public CallMemory memory() {
        if (flaw == ClientFlaw.CLI_12_KEEPS_MEMORY) {
            budget.takeAnyway(1);
        }
        return right.memory();
    }

    @Override
    public Optional<String> retryId() {
        return right.retryId();
    }
}
