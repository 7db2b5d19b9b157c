package io.kvorum.server.bootstrap;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import io.kvorum.client.error.EtcdException;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.tls.TlsIdentities;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.tls.TlsCredentials;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A registry in any cluster that speaks etcd's protocol. Each call goes to one endpoint, the next one after a failure. */
final class GrpcRegistry implements Registry {
    /** What gRPC's clients wait for the answer to a ping if nobody says otherwise. */
    private static final Duration USUAL_PATIENCE = Duration.ofSeconds(20);

    private final EtcdClient client;

    /** Connects with the first call. */
    GrpcRegistry(Configuration configuration) {
        TlsIdentities tls = new TlsIdentities(configuration.values(), configuration.dataDirectory());
        List<String> endpoints = endpoints(configuration, tls.discoversByTls());
        Duration requestTimeout = configuration.get(ClusterSettings.DISCOVERY_REQUEST_TIMEOUT);
        Duration silence = configuration.get(ClusterSettings.DISCOVERY_KEEPALIVE_TIME);
        Duration patience = configuration.get(ClusterSettings.DISCOVERY_KEEPALIVE_TIMEOUT);
        ClientBuilder options = EtcdClient.to(endpoints)
                .tls(endpoints.stream().anyMatch(endpoint -> endpoint.startsWith("https:")) ? options(tls) : null)
                .user(
                        configuration.get(ClusterSettings.DISCOVERY_USER),
                        configuration.get(ClusterSettings.DISCOVERY_PASSWORD))
                .timeout(requestTimeout.multipliedBy(endpoints.size()))
                .connectTimeout(requestTimeout)
                .keepAlive(
                        silence.isNegative() ? Duration.ZERO : silence,
                        patience.isNegative() || patience.isZero() ? USUAL_PATIENCE : patience)
                .balanced(false)
                .persistent(false);
        try {
            client = options.build();
        } catch (IllegalArgumentException wrong) {
            throw new ComponentException("--discovery-endpoints: " + wrong.getMessage(), wrong);
        }
    }

    /** @param secure whether an address without a scheme speaks TLS */
    private static List<String> endpoints(Configuration configuration, boolean secure) {
        return Arrays.stream(
                        configuration.get(ClusterSettings.DISCOVERY_ENDPOINTS).split(","))
                .map(String::strip)
                .map(endpoint -> endpoint.contains("://") ? endpoint : (secure ? "https://" : "http://") + endpoint)
                .toList();
    }

    private static TlsOptions options(TlsIdentities tls) {
        TlsCredentials known = tls.towardsDiscovery().current();
        return TlsOptions.usual().withManagers(known.keyManager(), known.trustManager());
    }

    @Override
    public Optional<String> get(String key) throws UnavailableException {
        return call(() -> client.get(key)).map(String::strip);
    }

    @Override
    public List<Entry> list(String prefix) throws UnavailableException {
        // The end of a prefix: its last byte plus one, and no prefix here ends with the greatest byte.
        String end = prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .build();
        return call(() -> client.kv().range(request)).getKvsList().stream()
                .map(GrpcRegistry::entry)
                .toList();
    }

    private static Entry entry(KeyValue pair) {
        return new Entry(
                pair.getKey().toStringUtf8().strip(),
                pair.getValue().toStringUtf8().strip(),
                pair.getCreateRevision());
    }

    @Override
    public void put(String key, String value) throws UnavailableException {
        call(() -> client.put(key, value));
    }

    private static <T> T call(Supplier<T> call) throws UnavailableException {
        try {
            return call.get();
        } catch (EtcdException failure) {
            throw new UnavailableException(ConnectionFailure.reason(failure), failure);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
