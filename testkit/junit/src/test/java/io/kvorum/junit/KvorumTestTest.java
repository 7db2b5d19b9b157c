package io.kvorum.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.kvorum.api.Kv;
import io.kvorum.api.rpc.Services;
import io.kvorum.client.EtcdClient;
import io.kvorum.testing.TestCluster;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.ref.Cleaner;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Classes as users write them, run by a JUnit of their own. */
@Tag("slow")
final class KvorumTestTest {
    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";
    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    @Test
    void eachTestHasItsOwnWithAllParameters() {
        run(Fresh.class, 4);
        assertThat(SEEN).hasSize(4);
    }

    /** A cleaner's thread refuses a context class loader, as Java 25's threads for asynchronous I/O do. */
    @Test
    void aClusterMayBeCalledOnAThreadThatRefusesAContextClassLoader() throws Exception {
        try (KvorumCluster cluster = KvorumCluster.of(1).start()) {
            var endpoints = CompletableFuture.supplyAsync(
                    cluster::endpoints, task -> Cleaner.create().register(new Object(), task));
            System.gc();

            assertThat(endpoints.get(1, TimeUnit.MINUTES)).isEqualTo(cluster.endpoints());
        }
    }

    @Test
    void aClassSharesOneWithThoseInIt() {
        run(SharedByClass.class, 3);
        assertThat(SEEN).hasSize(1);
    }

    @Test
    void aRunSharesThoseThatAreDescribedAlike() {
        run(List.of(OfTheRun.class, AlsoOfTheRun.class), 2, PARALLEL, "false");
        assertThat(SEEN).hasSize(1);
    }

    @Test
    void oneThatIsBuiltInCodeIsSharedByItsField() {
        run(Built.class, 2);
        assertThat(SEEN).hasSize(1);
    }

    @Test
    void parallelTestsHaveTheirOwn() {
        run(List.of(Parallel.class), 3, PARALLEL, "true");
        assertThat(SEEN).hasSize(3);
    }

    @Test
    void leavesParametersToOtherExtensionsThatResolveThem() {
        run(WithAnotherExtension.class, 1);
    }

    @Test
    void resolvesParametersForAnExtensionThatDelegatesToIt() {
        run(WithADelegatingExtension.class, 1);
    }

    @Test
    void resolvesParametersForAnExtensionThatHasADefaultForThem() {
        run(WithDefaults.class, 1);
    }

    /** Such a context does not list the extensions, as none does before JUnit 5.12. */
    @Test
    void resolvesParametersInAContextThatAnotherExtensionWraps() {
        run(WithAWrappedContext.class, 1);
    }

    @Test
    void asksEachOtherResolverAboutAConstructorInTheScopeThatItWants() {
        run(WithResolversOfBothScopes.class, 1);
    }

    @Test
    void leavesTheArgumentOfAParameterizedClassAlone() {
        run(WithClassArguments.class, 2);
    }

    @Test
    void aConstructorGetsTheClusterOfItsTest() {
        run(FreshInTheConstructor.class, 2);
        assertThat(SEEN).hasSize(2);
    }

    @Test
    void anEnclosingConstructorIsNotAffectedByTheExtensionsOfANestedClass() {
        run(Enclosing.class, 1);
    }

    @Test
    void aClusterForEachTestCannotBeHadBeforeThem() {
        Events events = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(TooEarly.class))
                .execute()
                .allEvents();
        assertThat(events.failed().stream()
                        .map(event -> event.getPayload().orElseThrow().toString())
                        .collect(Collectors.joining()))
                .contains("Lifetime.CLASS");
    }

    private static void run(Class<?> tests, int count) {
        run(List.of(tests), count, PARALLEL, "false");
    }

    /** And looks whether anything is left of it. */
    private static void run(List<Class<?>> classes, int count, String parameter, String value) {
        SEEN.clear();
        Leftovers leftovers = new Leftovers();
        Events events = EngineTestKit.engine("junit-jupiter")
                .configurationParameter(parameter, value)
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                .selectors(classes.stream().map(type -> selectClass(type)).toArray(DiscoverySelector[]::new))
                .execute()
                .testEvents();
        assertThat(events.failed().map(event -> event.getPayload())).isEmpty();
        assertThat(events.succeeded().count()).isEqualTo(count);
        leftovers.assertNone(SEEN);
    }

    @KvorumTest
    static class Fresh {
        @BeforeEach
        void isEmpty(KvorumCluster etcd) {
            assertThat(etcd.get("k")).isEmpty();
            SEEN.add(etcd.endpoints());
        }

        @Test
        void hasWhatAClientNeeds(URI endpoint, String endpoints, EtcdClient client, KvorumCluster etcd) {
            client.put("k", "v");
            assertThat(etcd.get("k")).contains("v");
            assertThat(endpoint).hasToString(endpoints);
            assertThat(Objects.equals(etcd, null)).isFalse();
        }

        @Test
        void hasTheServerItself(Services services, TestCluster cluster) {
            assertThat(services.find(Kv.class)).isPresent();
            cluster.put("k", "v");
        }

        @ParameterizedTest
        @ValueSource(strings = {"one"})
        void leavesArgumentsAlone(String argument, KvorumCluster etcd) {
            assertThat(argument).isEqualTo("one");
            etcd.put("k", argument);
        }

        @Nested
        class AlsoWithin {
            @Test
            void isServed(KvorumCluster etcd) {
                assertThat(etcd.leader()).isEqualTo(etcd.member(1));
            }
        }
    }

    @KvorumTest(
            members = 3,
            lifetime = Lifetime.CLASS,
            users = "app:secret:app/",
            tls = true,
            settings = "max-txn-ops=7")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class SharedByClass {
        private final KvorumCluster etcd;

        SharedByClass(KvorumCluster etcd) {
            this.etcd = etcd;
        }

        @BeforeAll
        void fill(KvorumCluster same) {
            assertThat(same).isEqualTo(etcd);
            etcd.put("app/k", "v");
        }

        @Test
        void losesItsLeaderAndGetsItBack() {
            SEEN.add(etcd.endpoints());
            KvorumMember leader = etcd.leader();
            leader.kill();
            assertThat(etcd.get("app/k")).contains("v");
            leader.start();
            etcd.awaitAgreement();
        }

        @Test
        void takesEachFaultInALine() {
            SEEN.add(etcd.endpoints());
            etcd.cut(etcd.leader(), etcd.follower());
            etcd.delay(etcd.leader(), Duration.ofMillis(5));
            etcd.leader().slowDisk(Duration.ofMillis(5));
            etcd.put("app/k", "v");
            etcd.heal();
            etcd.awaitAgreement();
        }

        @Nested
        class Within {
            @Test
            void isTheSame(KvorumCluster same) {
                assertThat(same).isEqualTo(etcd);
            }
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Injected {}

    /** No extension knows this one. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Marker {}

    static final class Injector implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.isAnnotated(Injected.class);
        }

        @Override
        public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == String.class ? "injected" : null;
        }
    }

    @KvorumTest
    @ExtendWith(Injector.class)
    static class WithAnotherExtension {
        WithAnotherExtension(@Injected String inConstructor) {
            assertThat(inConstructor).isEqualTo("injected");
        }

        @Test
        void getsBoth(
                @Injected String text, @Injected KvorumCluster none, @Marker String endpoints, KvorumCluster etcd) {
            assertThat(text).isEqualTo("injected");
            assertThat(none).isNull();
            assertThat(endpoints).isEqualTo(etcd.endpoints());
        }
    }

    static class Delegating implements ParameterResolver {
        private final KvorumExtension etcd = KvorumExtension.of(KvorumCluster.of(1));

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return etcd.supportsParameter(parameter, context);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return etcd.resolveParameter(parameter, context);
        }
    }

    @ExtendWith(Delegating.class)
    static class WithADelegatingExtension {
        @Test
        void getsTheCluster(KvorumCluster etcd) {
            assertThat(etcd.endpoints()).isNotEmpty();
        }
    }

    static final class Defaults extends Delegating {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return super.supportsParameter(parameter, context)
                    || parameter.getParameter().getType() == String.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return super.supportsParameter(parameter, context) ? super.resolveParameter(parameter, context) : "default";
        }
    }

    @ExtendWith(Defaults.class)
    static class WithDefaults {
        @Test
        void getsTheEndpoints(String endpoints, KvorumCluster etcd) {
            assertThat(endpoints).isEqualTo(etcd.endpoints());
        }
    }

    static final class Wrapping extends Delegating {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return super.supportsParameter(parameter, (ExtensionContext) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {ExtensionContext.class},
                    (proxy, method, arguments) -> method.invoke(context, arguments)));
        }
    }

    @ExtendWith(Wrapping.class)
    static class WithAWrappedContext {
        @Test
        void getsTheCluster(KvorumCluster etcd) {
            assertThat(etcd.endpoints()).isNotEmpty();
        }
    }

    static final class TestNames implements ParameterResolver {
        @Override
        public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
            return ExtensionContextScope.TEST_METHOD;
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRequiredTestMethod().isAnnotationPresent(Marker.class)
                    && parameter.getParameter().getType() == String.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRequiredTestMethod().getName();
        }
    }

    /** In the default scope, the context of a constructor has no test method. */
    static final class ConstructorUris implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getTestMethod().isEmpty() && parameter.getParameter().getType() == URI.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return URI.create("other:uri");
        }
    }

    @KvorumTest(lifetime = Lifetime.CLASS)
    @ExtendWith({TestNames.class, ConstructorUris.class})
    record WithResolversOfBothScopes(String name, URI uri, KvorumCluster etcd) {
        @Test
        @Marker
        void named(KvorumCluster same) {
            assertThat(name).isEqualTo("named");
            assertThat(uri).hasScheme("other");
            assertThat(etcd).isEqualTo(same);
        }
    }

    @KvorumTest(lifetime = Lifetime.CLASS)
    @ParameterizedClass
    @ValueSource(strings = {"one", "two"})
    record WithClassArguments(String argument, KvorumCluster etcd) {
        @Test
        void getsBoth(KvorumCluster same) {
            assertThat(argument).isIn("one", "two");
            assertThat(etcd).isEqualTo(same);
        }
    }

    @KvorumTest
    record FreshInTheConstructor(KvorumCluster etcd) {
        @RepeatedTest(2)
        void isTheSame(KvorumCluster same) {
            assertThat(etcd).isEqualTo(same);
            SEEN.add(etcd.endpoints());
        }
    }

    @KvorumTest(lifetime = Lifetime.CLASS)
    static class Enclosing {
        private final String endpoints;

        Enclosing(@Injected String endpoints) {
            this.endpoints = endpoints;
        }

        @Nested
        @KvorumTest(lifetime = Lifetime.CLASS, settings = "max-txn-ops=7")
        @ExtendWith(Injector.class)
        class WithItsOwn {
            @Test
            void hasAnotherCluster(KvorumCluster own) {
                assertThat(endpoints).startsWith("http://").isNotEqualTo(own.endpoints());
            }
        }
    }

    @KvorumTest(lifetime = Lifetime.RUN, onDisk = true)
    static class OfTheRun {
        @Test
        void one(String endpoints) {
            SEEN.add(endpoints);
        }
    }

    static class AlsoOfTheRun extends OfTheRun {}

    static class Built {
        @RegisterExtension
        static final KvorumExtension ETCD = KvorumExtension.of(KvorumCluster.of(1));

        @BeforeAll
        static void runs() {
            ETCD.cluster().put("k", "v");
        }

        @Test
        void isThere(String endpoints) {
            SEEN.add(endpoints);
            assertThat(ETCD.cluster().get("k")).contains("v");
        }

        @Nested
        class Within {
            @Test
            void isTheSame() {
                SEEN.add(ETCD.cluster().endpoints());
            }
        }

        @AfterAll
        static void stillRuns() {
            assertThat(ETCD.cluster().get("k")).contains("v");
        }
    }

    @KvorumTest
    static class Parallel {
        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void hasItsOwn(int number, KvorumCluster etcd) {
            assertThat(etcd.get("k")).isEmpty();
            etcd.put("k", "" + number);
            SEEN.add(etcd.endpoints());
        }
    }

    @KvorumTest
    static class TooEarly {
        @BeforeAll
        static void asks(KvorumCluster etcd) {}

        @Test
        void nothing() {}
    }
}
