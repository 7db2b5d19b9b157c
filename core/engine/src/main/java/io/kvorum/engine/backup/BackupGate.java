package io.kvorum.engine.backup;

import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.engine.cluster.KnownLeader;
import io.kvorum.engine.progress.ProgressMonitor;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.spi.consensus.Consensus;
import java.util.List;

/** Starts a backup once this member has applied every write that was acknowledged before the request. Any thread. */
public record BackupGate(
        Backups backups, ReadGate gate, KnownLeader leader, ProgressMonitor progress, Consensus consensus) {
    /** {@code l} or {@code s}, as for a read. Unlike {@code hasleader}, it does not end a download that has begun. */
    private static final String CONSISTENCY = "kvorum-consistency";

    /** Without a leader, a caller that names no consistency gets the local state, as from etcd. The same applies to a standby that cannot follow its archive. */
    public void send(RequestContext context, Sink<SnapshotResponse> sink) {
        String consistency = context.metadata(CONSISTENCY).orElse("");
        Runnable send = () -> backups.send(context, sink);
        Runnable withoutLeader = consistency.isEmpty() && !context.requireLeader()
                ? send
                : () -> sink.fail(ErrorCode.NO_LEADER.exception());
        if (consistency.equals("s")) {
            send.run();
        } else if (gate.readOnly().isPresent()) {
            List<String> troubles = consensus.troubles();
            if (troubles.isEmpty() || consistency.isEmpty()) {
                send.run();
            } else {
                String text = troubles.get(0) + "; pass --consistency=s to save the data that it has";
                sink.fail(KvorumException.withText(StatusCode.FAILED_PRECONDITION, text, Retry.NEVER));
            }
        } else if (!leader.isKnown() && progress.condition().leaderLost()) {
            withoutLeader.run();
        } else {
            gate.enter(send, refusal -> {
                if (leader.isKnown() || refusal.is(ErrorCode.STOPPED)) {
                    sink.fail(refusal);
                } else {
                    withoutLeader.run();
                }
            });
        }
    }
}
