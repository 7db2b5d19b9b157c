package io.kvorum.server.clients;

import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.engine.call.Calls;
import io.kvorum.spi.runtime.NodeRuntime;

/** Puts the filter for a plug-in's transport in front of the member's RPCs. */
final class TransportServices {
    private TransportServices() {}

    /** Services without RPCs, such as the v2 API, stay as they are. */
    static Services filtered(Services all, NodeRuntime runtime) {
        Services filtered = all.find(Calls.class)
                .orElseThrow()
                .behind(new CountedCalls(runtime))
                .services()
                .build();
        Services result = all;
        for (Class<?> type :
                filtered.rpcs().stream().map(Rpc::service).distinct().toList()) {
            result = replace(result, type, filtered);
        }
        return result;
    }

    private static <S> Services replace(Services all, Class<S> type, Services filtered) {
        return all.withService(type, unfiltered -> filtered.find(type).orElse(unfiltered));
    }
}
