package io.kvorum.spi.service;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.kvorum.api.kvorumpb.RouteRequest;
import io.kvorum.api.kvorumpb.RouteResponse;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.spi.Experimental;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks the RPCs of a service (SVC-1), for the server and the contract kit. Experimental until a third-party service uses it.
 *
 * @since 1.14
 */
@Experimental
public final class ServiceRpcs {
    private static final Pattern PATH = Pattern.compile("/?[\\w-][\\w.-]*(/[\\w-][\\w.-]*)*");

    private ServiceRpcs() {}

    /**
     * One sentence for each defect; empty if there is none.
     *
     * @param served the RPCs that the member has without this service
     */
    public static List<String> defects(Service service, List<Rpc<?, ?, ?>> declared, List<Rpc<?, ?, ?>> served) {
        Set<String> names = new HashSet<>();
        Set<String> paths = new HashSet<>(Set.of("openapi.json"));
        for (Rpc<?, ?, ?> rpc : served) {
            names.add(rpc.method().getService().getFullName());
            paths.addAll(rpc.paths());
        }
        List<String> defects = new ArrayList<>();
        for (Rpc<?, ?, ?> rpc : declared) {
            MethodDescriptor method = rpc.method();
            String name = method.getService().getFullName();
            if (names.contains(name) || name.startsWith("grpc.")) {
                defects.add("the gRPC service " + name + " exists already; choose another package or name");
            } else if (!names.add(method.getFullName())) {
                defects.add(method.getFullName() + " is declared twice");
            }
            if (!rpc.service().isInstance(service)) {
                defects.add(method.getFullName() + " is declared for "
                        + rpc.service().getName() + ", not for the service's class");
            }
            if (!matchesDescriptor(rpc)) {
                defects.add(method.getFullName()
                        + " is declared with another request type or kind of streaming than in its .proto file");
            }
            rpc.paths().forEach(path -> checkPath(rpc, path, paths, defects));
        }
        return defects.stream().distinct().toList();
    }

    private static boolean matchesDescriptor(Rpc<?, ?, ?> rpc) {
        MethodDescriptor method = rpc.method();
        Class<?> kind = method.isClientStreaming()
                ? Rpc.BothWays.class
                : method.isServerStreaming() ? Rpc.ServerStream.class : Rpc.Unary.class;
        return kind.isInstance(rpc.call()) && rpc.request().getDescriptorForType() == method.getInputType();
    }

    private static void checkPath(Rpc<?, ?, ?> rpc, String path, Set<String> taken, List<String> defects) {
        if (!PATH.matcher(path).matches()) {
            defects.add("the path \"" + path + "\" must consist of letters, digits and _.- between single slashes");
        } else if (!taken.add(path)) {
            defects.add("the path \"" + path + "\" exists already; choose another");
        } else if (path.startsWith("/")
                && !(rpc.call() instanceof Rpc.Unary
                        && rpc.request() instanceof RouteRequest
                        && rpc.method().getOutputType() == RouteResponse.getDescriptor())) {
            defects.add(
                    "the plain HTTP route " + path
                            + " needs a unary RPC from kvorumpb.RouteRequest to kvorumpb.RouteResponse; for JSON, omit the first slash");
        }
    }
}
