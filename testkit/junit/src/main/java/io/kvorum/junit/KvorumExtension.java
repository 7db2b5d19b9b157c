package io.kvorum.junit;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A JUnit extension that provides a cluster, configured by {@link KvorumTest} or in code.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final KvorumExtension ETCD = KvorumExtension.of(KvorumCluster.of(3).setting("enable-v2", "true"));
 * }</pre>
 *
 * <p>In a static field, the tests of the class share the cluster. In an instance field, each test gets its own.
 */
public final class KvorumExtension implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(KvorumExtension.class);

    private final KvorumCluster.@Nullable Builder configured;
    private volatile @Nullable KvorumCluster running;

    /** Used by JUnit for {@link KvorumTest}. */
    public KvorumExtension() {
        this(null);
    }

    private KvorumExtension(KvorumCluster.@Nullable Builder configured) {
        this.configured = configured;
    }

    /** Creates an extension for {@code @RegisterExtension}. */
    public static KvorumExtension of(KvorumCluster.Builder cluster) {
        return new KvorumExtension(cluster);
    }

    /**
     * Returns the cluster that was configured in code.
     *
     * @throws IllegalStateException if the cluster has not started yet, or is closed
     */
    public KvorumCluster cluster() {
        KvorumCluster present = running;
        if (present == null) {
            throw new IllegalStateException("the cluster has not started yet; access it in a test or in @BeforeEach");
        }
        return present;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        startConfigured(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        startConfigured(context);
    }

    private void startConfigured(ExtensionContext context) {
        if (configured != null) {
            running = configured(context).cluster();
        }
    }

    /** JUnit's store also searches its parent contexts, so a shared cluster is not started again. */
    private RunningCluster configured(ExtensionContext context) {
        KvorumCluster.Builder builder = Objects.requireNonNull(configured);
        return start(context, this, () -> new RunningCluster(builder.start(), () -> running = null));
    }

    private static RunningCluster start(ExtensionContext context, Object key, Supplier<RunningCluster> start) {
        Store store = context.getStore(NAMESPACE);
        return store.getOrComputeIfAbsent(key, absent -> start.get(), RunningCluster.class);
    }

    /** Called by JUnit 5.12 and later. Other resolvers may need the test's context when we ask them about a constructor. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return Parameters.canBe(parameter.getParameter().getType(), parameter.getDeclaringExecutable())
                && !OtherResolvers.claim(parameter, context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        RunningCluster cluster = configured == null ? annotated(parameter, context) : configured(context);
        return Parameters.resolve(parameter.getParameter().getType(), cluster);
    }

    private static RunningCluster annotated(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext owner = owner(OtherResolvers.defaultScope(parameter, context));
        Plan plan = Plan.of(annotation(owner));
        ExtensionContext sharing = switch (plan.lifetime()) {
            case TEST -> context;
            case CLASS -> owner;
            case RUN -> context.getRoot();
        };
        if (plan.lifetime() == Lifetime.TEST && context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException("each test gets its own cluster, so none exists yet;"
                    + " use @KvorumTest(lifetime = Lifetime.CLASS), or declare the parameter in @BeforeEach");
        }
        return start(sharing, plan, plan::start);
    }

    /** The context of the annotated class: the test's own class, or an enclosing one. */
    private static ExtensionContext owner(ExtensionContext context) {
        ExtensionContext present = context;
        while (present.getTestMethod().isPresent() || !isAnnotated(present)) {
            present = present.getParent()
                    .orElseThrow(() -> new ParameterResolutionException(
                            "@ExtendWith(KvorumExtension.class) does not configure a cluster; use @KvorumTest"));
        }
        return present;
    }

    private static boolean isAnnotated(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestClass(), KvorumTest.class);
    }

    private static KvorumTest annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getTestClass(), KvorumTest.class)
                .orElseThrow();
    }
}
