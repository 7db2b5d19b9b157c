package io.kvorum.engine.usage;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.kvorumpb.LoadRequest;
import io.kvorum.api.kvorumpb.LoadResponse;
import io.kvorum.api.kvorumpb.SpaceRequest;
import io.kvorum.api.kvorumpb.SpaceResponse;
import io.kvorum.api.kvorumpb.UsageProto;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.call.Refusals;
import io.kvorum.engine.call.Routes;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.spi.interceptor.KeyAccess;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.SpaceScan;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.function.LongSupplier;

/** The service {@code kvorumpb.Usage}. Any thread. */
public record UsageService(
        Callers callers,
        ReadGate gate,
        ReadLanes lanes,
        MvccStore store,
        LoadSampler sampler,
        PoolReport pools,
        long heapBytes,
        LongSupplier storedBytes) {
    private static final int DEPTH_MAX = 16;

    public void addTo(Routes routes) {
        var rpcs = new RpcService<>(UsageProto.getDescriptor().findServiceByName("Usage"), UsageService.class);
        routes.bind(rpcs.unary("Space", Need.KEYS, SpaceRequest.getDefaultInstance(), UsageService::space), this)
                .validatedBy(UsageService::check);
        routes.bind(rpcs.unary("Load", Need.ROOT, LoadRequest.getDefaultInstance(), UsageService::load), this)
                .servedByLearners(request -> true)
                .servedWhileCorrupt();
    }

    private static void check(SpaceRequest request) {
        if (request.getDepth() < 0 || request.getDepth() > DEPTH_MAX) {
            throw KvorumException.withText(
                    StatusCode.INVALID_ARGUMENT, "the depth must be between 0 and " + DEPTH_MAX, Retry.NEVER);
        }
        if (request.hasStart() && !request.getStart().getKey().startsWith(request.getPrefix())) {
            throw KvorumException.withText(
                    StatusCode.INVALID_ARGUMENT, "the start key must begin with the prefix", Retry.NEVER);
        }
    }

    private void load(RequestContext context, LoadRequest request, Reply<LoadResponse> reply) {
        reply.complete(pools.addTo(sampler.heaviest()));
    }

    private void space(RequestContext context, SpaceRequest request, Reply<SpaceResponse> reply) {
        Runnable step = () -> Refusals.passes(() -> scan(context, request, reply), reply);
        gate.enter(
                () -> {
                    if (!lanes.offerScan(step)) {
                        reply.fail(ErrorCode.TOO_MANY_REQUESTS.exception());
                    }
                },
                reply::fail);
    }

    private void scan(RequestContext context, SpaceRequest request, Reply<SpaceResponse> reply) {
        if (context.cancelled()) {
            throw ErrorCode.CONTEXT_CANCELED.exception();
        }
        KeyAccess range = KeyAccess.ofPrefix(KeyAccess.Type.READ, request.getPrefix());
        ByteString first = range.key();
        ByteString end = range.rangeEnd();
        Reply<SpaceResponse> permitted =
                callers.permit(callers.identify(context), rights -> rights.requireRead(first, end), reply);
        if (permitted != null) {
            KeyInterval unread =
                    KeyInterval.of(request.hasStart() ? request.getStart().getKey() : first, end);
            try {
                permitted.complete(SpaceScan.page(store, request, unread, heapBytes, storedBytes.getAsLong()));
            } catch (KvorumException overtaken) {
                space(context, request, reply);
            }
        }
    }
}
