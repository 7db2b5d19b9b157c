package io.kvorum.engine.maintenance;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.Header;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.state.access.Caller;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.ReleaseVersion;
import io.kvorum.state.command.Operations;
import java.util.function.Supplier;

/**
 * Answers whoever wants to take the members back to the release before (R318). Any thread.
 *
 * @param header of this moment
 */
public record DowngradeCalls(ClusterState cluster, ReadGate gate, Proposals proposals, Supplier<Header> header) {
    public void answer(
            RequestContext context, Caller caller, DowngradeRequest request, Reply<DowngradeResponse> reply) {
        switch (request.getAction()) {
            case VALIDATE ->
                validate(request, reply, () -> reply.complete(cluster.view().describeDowngrade(header.get())));
            case ENABLE ->
                validate(
                        request, reply, () -> proposals.propose(context, caller, Operations.DOWNGRADE, request, reply));
            case CANCEL -> proposals.propose(context, caller, Operations.DOWNGRADE, request, reply);
            case UNRECOGNIZED -> reply.fail(new KvorumException(ErrorCode.UNKNOWN_METHOD));
        }
    }

    /** Looks at a state that is not older than the request; what is no version needs no state. */
    private void validate(DowngradeRequest request, Reply<DowngradeResponse> reply, Runnable then) {
        if (ReleaseVersion.parse(request.getVersion()).isEmpty()) {
            reply.fail(new KvorumException(ErrorCode.WRONG_DOWNGRADE_VERSION_FORMAT));
            return;
        }
        gate.enter(
                () -> {
                    try {
                        cluster.view().requireDowngradeTo(request.getVersion());
                    } catch (KvorumException refusal) {
                        reply.fail(refusal);
                        return;
                    }
                    then.run();
                },
                reply::fail);
    }
}
