package io.kvorum.transport.http;

import io.kvorum.api.Kv;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.Endpoint.Traffic;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.transport.http.exchange.BodyMemory;
import io.kvorum.transport.http.exchange.HttpConnection;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.exchange.HttpLosses;
import io.kvorum.transport.http.exchange.HttpServing;
import io.kvorum.transport.http.exchange.HttpSettings;
import io.kvorum.transport.http.exchange.OriginPolicy;
import io.kvorum.transport.http.gateway.Gateway;
import io.kvorum.transport.http.openapi.OpenApiPage;
import io.kvorum.transport.http.page.HealthChecks;
import io.kvorum.transport.http.page.HealthPage;
import io.kvorum.transport.http.page.MetricsPage;
import io.kvorum.transport.http.page.OneKeyRead;
import io.kvorum.transport.http.page.Pages;
import io.kvorum.transport.http.page.StartupPages;
import io.kvorum.transport.http.v2.V2Pages;
import io.kvorum.transport.netty.ClientListener;
import io.kvorum.transport.netty.ProtocolGate;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The client transport {@code http}, on the listener that all transports share, or at addresses of its own. */
final class HttpClientTransport implements ClientTransport {
    /** Collections of metrics that may wait at once; each costs milliseconds. */
    private static final int METRICS_WAITING_MAX = 16;

    /** Silence in the middle of a body after which its memory may go to others. */
    private static final Duration STALLED = Duration.ofSeconds(1);

    private final HttpSettings settings;
    private final ClientListener listener;
    private final NodeRuntime runtime;
    private final BodyMemory bodies;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Http1Protocol protocol;
    private final ProtocolGate gate;

    /** For the addresses of metrics and health alone, which send no CORS headers and ignore {@code host-whitelist}. */
    private final Http1Protocol monitoringProtocol;

    private final ProtocolGate monitoringGate;
    private final MetricsPage metrics;

    /** Null until the member has services. */
    private volatile Router monitoring;

    private volatile boolean serves;

    HttpClientTransport(HttpSettings settings, ClientListener listener, NodeRuntime runtime) {
        this.settings = settings;
        this.listener = listener;
        this.runtime = runtime;
        this.bodies = new BodyMemory(runtime.clientMemory(), runtime.clock(), STALLED);
        this.protocol = new Http1Protocol(settings, connections);
        this.gate = listener.register(protocol, Traffic.HTTP);
        this.monitoringProtocol = new Http1Protocol(settings, connections);
        this.monitoringGate = listener.register(monitoringProtocol, Traffic.METRICS);
        this.metrics = new MetricsPage(runtime.metrics(), runtime.lane("metrics", METRICS_WAITING_MAX));
        listener.httpRequests().announce();
    }

    @Override
    public void bind() {
        listener.bind();
        Router starting = new Router(null)
                .page("/metrics", metrics)
                .tree("/livez", StartupPages.live())
                .tree("/readyz", StartupPages.notReady())
                .page("/health", StartupPages.unhealthy());
        // Chosen per request, because a connection can outlast the startup.
        HttpHandler pages = exchange -> {
            if (!settings.originPolicy().refuses(exchange)) {
                (monitoring == null ? starting : monitoring).handle(exchange);
            }
        };
        monitoringProtocol.serve(serving(pages, path -> false));
        monitoringGate.open();
    }

    @Override
    public List<String> boundUrls() {
        return listener.boundUrls();
    }

    @Override
    public boolean countsCalls() {
        return true;
    }

    @Override
    public void beginMonitoring(Services services) {
        monitoring = monitoringPages(services);
    }

    private HttpServing serving(HttpHandler handler, Predicate<String> conversations) {
        return new HttpServing(
                handler,
                bodies,
                runtime.clock()::wallMilliseconds,
                settings,
                conversations,
                new HttpLosses(runtime.metrics()));
    }

    @Override
    public void serve(Services services) {
        if (monitoring == null) {
            beginMonitoring(services);
        }
        Router router = router(services);
        HttpHandler pages = new CleanPaths(settings.gateway(), settings.oldApi(), router);
        protocol.serve(serving(new BrowserRules(settings, pages), router::isConversation));
        listener.httpRequests().serve(protocol::installRequest);
        gate.open();
        serves = true;
    }

    private Router router(Services services) {
        Gateway gateway =
                settings.gateway() ? new Gateway(services, runtime.clock(), runtime.metrics(), settings) : null;
        Router router = new Router(gateway).pagesOf(monitoring).page("/debug/vars", Pages.variables());
        services.find(NodeHealth.class).ifPresent(health -> {
            router.page("/version", Pages.version(health));
            if (settings.gateway()) {
                router.page("/v3/openapi.json", new OpenApiPage(services.rpcs(), health.serverVersion()));
            }
        });
        if (settings.console()) {
            router.withConsole();
        }
        if (settings.oldApi()) {
            V2Pages v2 = new V2Pages(services, runtime.clock()::wallMilliseconds);
            OriginPolicy policy = settings.originPolicy();
            v2.pages().forEach((path, page) -> router.page(path, policy.guardingLoopback(page)));
            v2.trees().forEach((path, tree) -> router.tree(path, policy.guardingLoopback(tree)));
        }
        if (gateway != null) {
            gateway.plainRoutes().forEach(router::pluginPage);
        }
        return router;
    }

    private Router monitoringPages(Services services) {
        Router router = new Router(null).page("/metrics", metrics);
        services.find(NodeHealth.class)
                .ifPresent(health -> services.find(Kv.class).ifPresent(kv -> {
                    OneKeyRead read = new OneKeyRead(health, kv);
                    router.page("/health", new HealthPage(health, read, runtime.metrics()));
                    router.pages(new HealthChecks(health, read, () -> serves, runtime::stuckLane, runtime.metrics())
                            .pages());
                }));
        return router;
    }

    @Override
    public void drain(Duration limit) {
        listener.stopAccepting();
        connections.forEach(connection -> connection.pipeline().fireUserEventTriggered(HttpConnection.DRAIN));
        if (!connections.newCloseFuture().awaitUninterruptibly(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            connections.close();
        }
    }

    @Override
    public void close() {
        listener.stopAccepting();
        connections.close();
    }
}
