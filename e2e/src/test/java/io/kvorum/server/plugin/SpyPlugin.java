package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.AuthenticatorContext;
import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.peer.PeerTransportFactory;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Provides the built-in implementations under the name {@code spy}, and records whether all calls had its context class loader. */
public final class SpyPlugin implements KvorumPlugin, Supplier<Map<String, Boolean>> {
    private static final List<Class<?>> OBSERVED = List.of(
            StorageBackend.class,
            StorageSnapshot.class,
            RowCursor.class,
            WalOpener.class,
            WriteAheadLog.class,
            Consensus.class,
            PeerTransport.class,
            PeerChannel.class);

    private final Map<String, Boolean> calls = new ConcurrentHashMap<>();

    @Override
    public Map<String, Boolean> get() {
        return calls;
    }

    @Override
    public String name() {
        return "spy";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<StorageFactory> storageFactories() {
        return builtIn(StorageFactory.class, KvorumPlugin::storageFactories, "memory");
    }

    @Override
    public List<WalFactory> walFactories() {
        return builtIn(WalFactory.class, KvorumPlugin::walFactories, "memory");
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return builtIn(ConsensusFactory.class, KvorumPlugin::consensusFactories, "raft");
    }

    @Override
    public List<PeerTransportFactory> peerTransportFactories() {
        return builtIn(PeerTransportFactory.class, KvorumPlugin::peerTransportFactories, "memory");
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        return List.of(new Interceptors());
    }

    @Override
    public List<AuthenticatorFactory> authenticatorFactories() {
        return List.of(new Authenticators());
    }

    private <F extends ComponentFactory<?, ?>> List<F> builtIn(
            Class<F> type, Function<KvorumPlugin, List<F>> factories, String name) {
        return ServiceLoader.load(KvorumPlugin.class, KvorumPlugin.class.getClassLoader()).stream()
                .flatMap(plugin -> factories.apply(plugin.get()).stream())
                .filter(factory -> factory.name().equals(name))
                .map(factory -> observe(type, factory))
                .toList();
    }

    private <T> T observe(Class<T> type, Object target) {
        ClassLoader loader = SpyPlugin.class.getClassLoader();
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (target instanceof ComponentFactory && method.getName().equals("name")) {
                return name();
            }
            if (!(target instanceof ComponentFactory) || method.getDeclaringClass() != Object.class) {
                note(type.getSimpleName() + "." + method.getName());
            }
            try {
                Object result = method.invoke(target, arguments);
                return OBSERVED.stream()
                        .filter(observed -> observed.isInstance(result))
                        .findFirst()
                        .<Object>map(observed -> observe(observed, result))
                        .orElse(result);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }));
    }

    private void note(String call) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        calls.merge(call, SpyPlugin.class.getClassLoader().equals(context), Boolean::logicalAnd);
    }

    private <T> T note(String call, T result) {
        note(call);
        return result;
    }

    private final class Interceptors implements InterceptorFactory {
        private final ConfigKey<String> rules = ConfigKey.of("rules", "text", "", "Rules", text -> note("parser", text))
                .withReplacement(text -> note("replacement", text), "")
                .withCheck(text -> note("check", true), "");

        @Override
        public List<ConfigKey<?>> configKeys() {
            return List.of(rules);
        }

        @Override
        public String name() {
            return "spy";
        }

        @Override
        public Interceptor create(Config config, InterceptorContext context) {
            NodeRuntime runtime = context.runtime();
            Lane lane = runtime.lane("spy", 16);
            lane.offer(() -> note("task"));
            lane.signal(() -> note("signal")).raise();
            runtime.schedule(lane, Duration.ZERO, () -> note("timer"));
            CompletableFuture<?> unused = CompletableFuture.runAsync(() -> note("future"), lane::offer);
            runtime.metrics().gauge("spy", "Records that it is read.", () -> {
                note("gauge");
                return 0;
            });
            // Like a request for /metrics, this reads the gauge with the server's context class loader.
            Thread scraper = new Thread(runtime.metrics()::exposition);
            scraper.setContextClassLoader(KvorumPlugin.class.getClassLoader());
            scraper.start();
            return observe(Interceptor.class, (Interceptor) this::intercept);
        }

        private void intercept(Call call) {
            call.onEnd(outcome -> note("onEnd"));
            call.context().homeExecutor().execute(() -> note("homeExecutor"));
            call.proceed();
        }
    }

    @Override
    public List<ExporterFactory> exporterFactories() {
        return List.of(new Exporters());
    }

    private final class Exporters implements ExporterFactory {
        @Override
        public String name() {
            return "spy";
        }

        @Override
        public Exporter create(Config config, ExporterContext context) {
            return observe(Exporter.class, new IdleExporter());
        }
    }

    private static final class IdleExporter implements Exporter {
        @Override
        public List<ExportPosition> start(ExportSession session) {
            return List.of();
        }

        @Override
        public void snapshot(ExportSnapshot snapshot) {}

        @Override
        public void export(List<ExportedEntry> entries) {}
    }

    private final class Authenticators implements AuthenticatorFactory {
        @Override
        public String name() {
            return "spy";
        }

        @Override
        public Authenticator create(Config config, AuthenticatorContext context) {
            Authenticator abstaining = credential -> CompletableFuture.completedFuture(Optional.empty());
            return observe(Authenticator.class, abstaining);
        }
    }
}
