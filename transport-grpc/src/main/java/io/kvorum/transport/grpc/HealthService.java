package io.kvorum.transport.grpc;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthProto;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Services;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * gRPC's own health service (R392): the server as a whole, named by the empty text, serves from the moment its port
 * does, and so does each service that etcd lacks; other names are unknown. A learner refuses to be asked, so that clients turn to a voter (R284).
 */
final class HealthService {
    static final ServiceDescriptor DESCRIPTOR = HealthProto.getDescriptor().findServiceByName("Health");

    private static final HealthCheckResponse SERVING = status(ServingStatus.SERVING);
    private static final HealthCheckResponse SERVICE_UNKNOWN = status(ServingStatus.SERVICE_UNKNOWN);

    private final Optional<NodeHealth> node;
    private final Set<String> names = new HashSet<>(Set.of(""));

    HealthService(Services services) {
        this.node = services.find(NodeHealth.class);
        services.rpcs().stream()
                .filter(rpc -> services.find(rpc.service()).isPresent())
                .forEach(rpc -> names.add(rpc.method().getService().getFullName()));
        EtcdRpcs.ALL.forEach(rpc -> names.remove(rpc.method().getService().getFullName()));
    }

    /** As for every other RPC (R284, R187). For clients that probe, a stalled or lagging member counts as having no leader. */
    private Optional<ErrorCode> refusal(RequestContext context) {
        if (node.filter(NodeHealth::isLearner).isPresent()) {
            return Optional.of(ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
        }
        return node.filter(health -> context.requireLeader()
                        && (!health.hasLeader()
                                || health.isLagging()
                                || health.stall().isPresent()))
                .map(health -> ErrorCode.NO_LEADER);
    }

    void check(RequestContext context, HealthCheckRequest request, Reply<HealthCheckResponse> reply) {
        Optional<ErrorCode> refusal = refusal(context);
        if (refusal.isPresent()) {
            reply.fail(refusal.get().exception());
        } else if (names.contains(request.getService())) {
            reply.complete(SERVING);
        } else {
            reply.fail(ErrorCode.UNKNOWN_SERVICE.exception());
        }
    }

    /** Tells the present state; the stream stays open for changes, of which there are none yet but the end. */
    void watch(RequestContext context, HealthCheckRequest request, Sink<HealthCheckResponse> sink) {
        Optional<ErrorCode> refusal = refusal(context);
        if (refusal.isPresent()) {
            sink.fail(refusal.get().exception());
        } else {
            sink.offer(names.contains(request.getService()) ? SERVING : SERVICE_UNKNOWN);
        }
    }

    private static HealthCheckResponse status(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
