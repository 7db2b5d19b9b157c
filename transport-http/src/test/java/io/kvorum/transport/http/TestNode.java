package io.kvorum.transport.http;

import io.kvorum.api.Cluster;
import io.kvorum.api.Kv;
import io.kvorum.api.Maintenance;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.client.FixedClientContext;
import io.kvorum.tck.client.ScriptedHealth;
import io.kvorum.tck.client.ScriptedServices;
import io.kvorum.tck.sim.RecordedMetrics;
import io.kvorum.transport.http.exchange.HttpSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** A node with transports found as plug-ins, on a free port, and a client for it. */
final class TestNode implements AutoCloseable {
    private static final int REQUEST_BYTES_MAX = 1_572_864;

    final ScriptedServices services = new ScriptedServices();
    final ScriptedHealth health = new ScriptedHealth();
    final FakeCluster cluster = new FakeCluster();
    final FakeMaintenance maintenance = new FakeMaintenance();
    final MemoryBudget memory = new MemoryBudget(8 << 20);
    final ThreadedRuntime runtime = new ThreadedRuntime(Path.of("."), memory);
    final List<ClientTransport> transports = new ArrayList<>();
    private final FixedClientContext context;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    TestNode(Config httpConfig, String... names) {
        this(httpConfig, List.of(Endpoint.plain("http://127.0.0.1:0")), names);
    }

    TestNode(Config httpConfig, List<Endpoint> endpoints, String... names) {
        context = new FixedClientContext(runtime, endpoints, REQUEST_BYTES_MAX);
        for (String name : names) {
            ClientTransportFactory factory = factory(name);
            Config config = name.equals("http") ? httpConfig : Config.defaults(factory.configKeys());
            transports.add(factory.create(config, context));
        }
        transports.forEach(ClientTransport::bind);
    }

    /** Serves HTTP alone, with default settings. */
    static TestNode serving() {
        return new TestNode(Config.defaults(HttpSettings.KEYS), "http").serve();
    }

    TestNode serve() {
        transports.forEach(transport -> transport.serve(all()));
        return this;
    }

    private static ClientTransportFactory factory(String name) {
        return ServiceLoader.load(KvorumPlugin.class).stream()
                .flatMap(plugin -> plugin.get().clientTransportFactories().stream())
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    InetSocketAddress address() {
        URI url = URI.create(transports.get(0).boundUrls().get(0));
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), url.getPort());
    }

    Socket socket() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), address().getPort());
        socket.setSoTimeout(90_000);
        return socket;
    }

    HttpResponse<String> get(String path) throws Exception {
        return send("GET", path, "");
    }

    HttpResponse<String> post(String path, String body, String... headers) throws Exception {
        return send("POST", path, body, headers);
    }

    HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + address().getPort() + path))
                .timeout(Duration.ofSeconds(90))
                .method(method, BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    RecordedMetrics metrics() {
        return (RecordedMetrics) runtime.metrics();
    }

    /** Keys, and what concerns the member: there are neither leases nor watches. */
    Services all() {
        return Services.builder()
                .add(Kv.class, services)
                .add(NodeHealth.class, health)
                .add(Cluster.class, cluster)
                .add(Maintenance.class, maintenance)
                .build();
    }

    @Override
    public void close() throws Exception {
        transports.forEach(ClientTransport::close);
        context.close();
        runtime.close();
    }
}
