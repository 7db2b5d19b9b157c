package io.kvorum.server.hosting;

import com.google.protobuf.Message;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.server.config.Configuration;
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
import java.util.function.UnaryOperator;

/** Creates the selected services, and adds their RPCs to the member's. */
public final class PluginServices {
    private record Context(NodeRuntime runtime, Services services, Executor executor) implements ServiceContext {}

    private PluginServices() {}

    /**
     * Leaves it to {@code resources} to close the services.
     *
     * @param builtIn the member's own services, behind its interceptors
     * @param guard puts the interceptors and the check of the caller in front of an RPC
     * @throws ComponentException if a service cannot be created, or its RPCs are invalid
     */
    public static Services addTo(
            Services builtIn,
            UnaryOperator<Rpc<?, ?, ?>> guard,
            Configuration configuration,
            NodeRuntime runtime,
            OpenResources resources) {
        List<Rpc<?, ?, ?>> served = new ArrayList<>(builtIn.rpcs());
        for (Part part : configuration.parts().of(Port.SERVICE)) {
            ServiceLane lane = new ServiceLane(part.name(), runtime, part::run);
            Context context =
                    new Context(runtime, InnerServices.of(builtIn, lane), task -> lane.execute(task, lane::logUnseen));
            Service service = resources.opened(
                    "service " + part.name(),
                    part.call(() -> ((ServiceFactory) part.factory()).create(configuration.of(part), context)));
            resources.<AutoCloseable>opened("thread of service " + part.name(), lane::warnIfBlocked);
            for (Rpc<?, ?, ?> rpc : rpcsOf(part, service, served)) {
                served.add(guard.apply(hosted(rpc, service, lane)));
            }
        }
        List<Rpc<?, ?, ?>> added = served.subList(builtIn.rpcs().size(), served.size());
        return added.isEmpty() ? builtIn : builtIn.with(Hosted.class, Hosted.SERVICES, added);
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

    private static <S, Q extends Message, A> Rpc<?, ?, ?> hosted(Rpc<S, Q, A> rpc, Service service, ServiceLane lane) {
        return new HostedRpc<>(rpc, service, lane).row();
    }
}
