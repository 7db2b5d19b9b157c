package io.kvorum.state.cluster;

import io.kvorum.api.answer.Header;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.state.access.Rights;
import io.kvorum.state.command.Operations;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.part.Turn;
import java.util.List;
import java.util.function.Supplier;

/** What members tell of themselves, what they agree upon, and alarms. Consensus changes the membership itself. */
public final class ClusterPart implements ReplicatedPart {
    private final ClusterState cluster;
    private final Supplier<Header> header;

    /** @param header of this member with the newest revision, published or not */
    public ClusterPart(ClusterState cluster, Supplier<Header> header) {
        this.cluster = cluster;
        this.header = header;
    }

    @Override
    public List<Keyspace> keyspaces() {
        return List.of(ClusterState.KEYSPACE);
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(
                Handler.answering(Operations.ALARM, this::alarm)
                        .permittedBy(ClusterPart::requireForAlarm)
                        .evenDuringCorruption(),
                Handler.answering(Operations.MEMBER_ATTRIBUTES, (member, turn) -> {
                            cluster.applyAttributes(member, turn.batch());
                            return null;
                        })
                        .evenDuringCorruption(),
                Handler.answering(Operations.CLUSTER_VERSION, (version, turn) -> {
                            cluster.applyVersion(version.getValue(), turn.batch());
                            return null;
                        })
                        .evenDuringCorruption()
                        .decidedByLeaders(),
                Handler.answering(Operations.FEATURE_ENABLE, (mask, turn) -> {
                            cluster.applyFeatures(mask.getValue(), turn.batch());
                            return null;
                        })
                        .evenDuringCorruption(),
                Handler.answering(Operations.DOWNGRADE, this::downgrade).evenDuringCorruption());
    }

    private DowngradeResponse downgrade(DowngradeRequest request, Turn turn) {
        cluster.applyDowngrade(request, turn.batch());
        return cluster.view().describeDowngrade(header.get());
    }

    /** To look at them needs a name alone (R227, R228). */
    private static void requireForAlarm(AlarmRequest request, Rights rights) {
        if (request.getAction() == AlarmRequest.AlarmAction.GET) {
            rights.requireIdentity();
        } else {
            rights.requireRoot();
        }
    }

    private AlarmResponse alarm(AlarmRequest request, Turn turn) {
        return AlarmResponse.newBuilder()
                .setHeader(header.get().toMessage())
                .addAllAlarms(cluster.applyAlarm(request, turn.batch()))
                .build();
    }

    @Override
    public Replacement beginReplacement() {
        return cluster.beginReplacement();
    }
}
