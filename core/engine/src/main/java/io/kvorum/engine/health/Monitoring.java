package io.kvorum.engine.health;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.kvorumpb.ClusterHealthRequest;
import io.kvorum.api.kvorumpb.ClusterHealthResponse;
import io.kvorum.api.kvorumpb.HealthProto;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;

/** The service {@code kvorumpb.Monitoring}. Any thread. */
@FunctionalInterface
public interface Monitoring {
    /** Like {@code Status}, it is open to every authenticated user, and learners and corrupt members serve it. */
    Rpc<Monitoring, ClusterHealthRequest, ClusterHealthResponse> CLUSTER_HEALTH = new RpcService<>(
                    HealthProto.getDescriptor().findServiceByName("Monitoring"), Monitoring.class)
            .unary(
                    "ClusterHealth",
                    Need.IDENTITY,
                    ClusterHealthRequest.getDefaultInstance(),
                    Monitoring::clusterHealth,
                    "kvorum/cluster/health");

    void clusterHealth(RequestContext context, ClusterHealthRequest request, Reply<ClusterHealthResponse> reply);
}
