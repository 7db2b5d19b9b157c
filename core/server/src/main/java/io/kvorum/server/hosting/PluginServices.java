package io.kvorum.server.hosting;

import io.kvorum.api.rpc.Rpc;
import io.kvorum.engine.Engine;
import io.kvorum.engine.call.Calls;
import io.kvorum.engine.call.Routes;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.Port;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.spi.service.ServiceRpcs;
import java.util.ArrayList;
import java.util.List;

/** Creates the selected services, and adds their RPCs to the member's. */
public final class PluginServices {
    private PluginServices() {}

    /**
     * Leaves it to {@code resources} to close the services.
     *
     * @param builtIn the member's own RPCs, behind its interceptors
     * @throws ComponentException if a service cannot be created, or its RPCs are invalid
     */
    public static Calls addTo(
            Engine engine,
            Calls builtIn,
            Configuration configuration,
            ThreadedNodeRuntime runtime,
            OpenResources resources,
            ServiceShutdown shutdown) {
        List<Rpc<?, ?, ?>> served = new ArrayList<>(builtIn.services().build().rpcs());
        Routes routes = new Routes();
        List<HostContext> contexts = new ArrayList<>();
        for (Part part : configuration.parts().of(Port.SERVICE)) {
            HostContext context =
                    new HostContext(new ServiceLane(part.name(), runtime, part::run), runtime, engine, builtIn);
            contexts.add(context);
            shutdown.add(context);
            Service service = resources.opened(
                    "service " + part.name(),
                    part.call(() -> ((ServiceFactory) part.factory()).create(configuration.of(part), context)));
            resources.opened("context of service " + part.name(), context);
            CallerAccess access = new CallerAccess(engine.callers());
            context.repeat(CallerAccess.REVIEW_INTERVAL, access::review);
            for (Rpc<?, ?, ?> rpc : rpcsOf(part, service, served)) {
                served.add(rpc);
                part.run(() -> new HostedRpc<>(
                                rpc,
                                service,
                                context.lane,
                                access,
                                configuration.get(PartSettings.SERVICE_PENDING_BYTES))
                        .addTo(routes));
            }
        }
        Calls all = builtIn.with(routes);
        contexts.forEach(context -> context.publish(all));
        contexts.forEach(HostContext::start);
        return all;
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
