package io.kvorum.server.hosting;

import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.engine.call.Calls;
import io.kvorum.engine.call.Routes;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.Port;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.spi.service.ServiceRpcs;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** Creates the selected services, and adds their RPCs to the member's. */
public final class PluginServices {
    private record Context(NodeRuntime runtime, Services services, Executor executor) implements ServiceContext {}

    private PluginServices() {}

    /**
     * Leaves it to {@code resources} to close the services.
     *
     * @param builtIn the member's own RPCs, behind its interceptors
     * @throws ComponentException if a service cannot be created, or its RPCs are invalid
     */
    public static Calls addTo(
            Calls builtIn, Configuration configuration, NodeRuntime runtime, OpenResources resources) {
        List<Rpc<?, ?, ?>> served = new ArrayList<>(builtIn.services().build().rpcs());
        Routes routes = new Routes();
        for (Part part : configuration.parts().of(Port.SERVICE)) {
            ServiceLane lane = new ServiceLane(part.name(), runtime, part::run);
            Context context = new Context(
                    runtime,
                    builtIn.behind(new InnerCalls(lane)).services().build(),
                    task -> lane.execute(task, lane::logUnseen));
            Service service = resources.opened(
                    "service " + part.name(),
                    part.call(() -> ((ServiceFactory) part.factory()).create(configuration.of(part), context)));
            resources.<AutoCloseable>opened("thread of service " + part.name(), lane::warnIfBlocked);
            for (Rpc<?, ?, ?> rpc : rpcsOf(part, service, served)) {
                served.add(rpc);
                new HostedRpc<>(rpc, service, lane, configuration.get(PartSettings.SERVICE_PENDING_BYTES))
                        .addTo(routes);
            }
        }
        return builtIn.with(routes);
    }

    private static List<Rpc<?, ?, ?>> rpcsOf(Part part, Service service, List<Rpc<?, ?, ?>> served) {
        String refusal = "the service \"" + part.name() + "\" of plug-in " + part.origin() + " cannot be used: ";
        try {
            List<Rpc<?, ?, ?>> rpcs = List.copyOf(part.call(service::rpcs));
            List<String> defects = ServiceRpcs.defects(service, rpcs, served);
            if (!defects.isEmpty()) {
                throw new ComponentException(refusal + String.join("; ", defects));
            }
            return rpcs;
        } catch (IllegalArgumentException unknownMethod) {
            throw new ComponentException(refusal + unknownMethod.getMessage(), unknownMethod);
        }
    }
}
