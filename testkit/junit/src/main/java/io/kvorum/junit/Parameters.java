package io.kvorum.junit;

import io.kvorum.api.rpc.Services;
import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import io.kvorum.testing.TestCluster;
import java.lang.reflect.Executable;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The supported test parameters, keyed by type name because some types are not on every class path. */
final class Parameters {
    private static final Map<String, Function<RunningCluster, Object>> BY_TYPE = Map.of(
            KvorumCluster.class.getName(),
            RunningCluster::cluster,
            URI.class.getName(),
            running -> URI.create(running.cluster().member(1).endpoint()),
            String.class.getName(),
            running -> running.cluster().endpoints(),
            "io.kvorum.client.EtcdClient",
            running -> Clients.of(running),
            "io.kvorum.api.rpc.Services",
            running -> Members.services(running.cluster()),
            "io.kvorum.testing.TestCluster",
            running -> Mirror.targetOf(running.cluster()));

    private Parameters() {}

    /** In a parameterized test, String and URI parameters are left to its argument source. */
    static boolean canBe(Class<?> type, Executable method) {
        boolean argument = (type == String.class || type == URI.class)
                && Arrays.stream(method.getAnnotations())
                        .anyMatch(annotation ->
                                annotation.annotationType().getName().startsWith("org.junit.jupiter.params."));
        return BY_TYPE.containsKey(type.getName()) && !argument;
    }

    static Object resolve(Class<?> type, RunningCluster running) {
        return Objects.requireNonNull(BY_TYPE.get(type.getName())).apply(running);
    }

    /** Loaded only for tests that have the client. */
    private static final class Clients {
        static EtcdClient of(RunningCluster running) {
            KvorumCluster cluster = running.cluster();
            if (ServerClasses.areOnTheClassPath()) {
                return Members.cluster(cluster).client();
            }
            ClientBuilder client = EtcdClient.to(List.of(cluster.endpoints().split(",")));
            cluster.certificate()
                    .ifPresent(file -> client.tls(TlsOptions.usual().withAuthorities(file)));
            cluster.rootPassword().ifPresent(password -> client.user("root", password));
            EtcdClient built = client.build();
            running.beforeItsEnd(built::close);
            return built;
        }
    }

    /** Loaded only for tests that have the server on their class path. */
    private static final class Members {
        static TestCluster cluster(KvorumCluster cluster) {
            return (TestCluster) Mirror.targetOf(cluster);
        }

        static Services services(KvorumCluster cluster) {
            return cluster(cluster).member(1).services();
        }
    }
}
