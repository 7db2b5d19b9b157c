package io.kvorum.tck.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.protobuf.Message;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.spi.service.ServiceRpcs;
import io.kvorum.tck.BrokenRule;
import io.kvorum.tck.client.ScriptedServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The rules for unary methods (SVC-1 to SVC-5), over scripted inner services and without a server. Extend it, and provide your factory and
 * a request for each unary method. {@link HostedServiceContract} runs them on a real member, and also tests streams.
 * Experimental until a third-party service uses it.
 *
 * @since 1.14
 */
@Experimental
@ExtendWith(BrokenRule.class)
public abstract class ServiceContract {
    static final String ALICE = "alice";
    static final String BOB = "bob";

    /** The factory under test. */
    protected abstract ServiceFactory factory();

    /** The service's settings. */
    protected Config config(ServiceFactory factory) {
        return Config.defaults(factory.configKeys());
    }

    /** For each unary method, by its name in the {@code .proto} file, a request that succeeds repeatedly with {@link #innerServices}. */
    protected abstract Map<String, Message> sampleRequests();

    /** What the service calls. By default, reads find nothing, and writes succeed. Called for each new instance of the service. */
    protected Services innerServices() {
        return new ScriptedServices().builder().build();
    }

    ServiceUnderTest create() {
        ServiceFactory factory = factory();
        return new ScriptedHost(factory, config(factory), innerServices());
    }

    Map<String, Message> unarySamples() {
        return sampleRequests();
    }

    /** The inner calls of one successful call. If it fails, the test is skipped, because the test of the samples reports that. */
    private List<InnerCalls.Call> innerCallsOf(String method, Message request) {
        try (ServiceUnderTest service = create()) {
            if (service.call(method, request, ALICE).get(0) instanceof KvorumException failure) {
                abort("the sample request of " + method + " fails (SVC-2): " + failure.getMessage());
            }
            return List.copyOf(service.inner().calls());
        }
    }

    private void skipIfASampleFails() {
        unarySamples().forEach(this::innerCallsOf);
    }

    ServiceUnderTest failing(Predicate<InnerCalls.Call> which, ErrorCode error) {
        ServiceUnderTest service = create();
        service.inner().failWith(which, error);
        return service;
    }

    @Test
    void required_svc1_theRpcsMatchTheirFileAndAreNew() {
        try (ServiceUnderTest service = create()) {
            assertThat(service.rpcs()).isNotEmpty();
            assertThat(ServiceRpcs.defects(
                            service.service(), service.rpcs(), innerServices().rpcs()))
                    .isEmpty();
        }
    }

    @Test
    void required_svc2_everyUnaryMethodHasASampleAndResponds() {
        try (ServiceUnderTest service = create()) {
            assertThat(service.rpcs().stream()
                            .filter(rpc -> rpc.call() instanceof Rpc.Unary)
                            .map(rpc -> rpc.method().getName()))
                    .as("the unary methods, compared with sampleRequests()")
                    .containsExactlyInAnyOrderElementsOf(unarySamples().keySet());
            unarySamples()
                    .forEach((method, request) -> assertThat(service.call(method, request, ALICE, ALICE, ALICE))
                            .as("the responses of %s", method)
                            .noneMatch(KvorumException.class::isInstance));
        }
    }

    @Test
    void required_svc2_aFailedInnerCallEndsItsCallsAndNoLaterOne() {
        unarySamples().forEach((method, request) -> {
            for (InnerCalls.Call failed : innerCallsOf(method, request)) {
                try (ServiceUnderTest service = failing(call -> call.number() == failed.number(), ErrorCode.TIMEOUT)) {
                    service.call(method, request, ALICE, ALICE, ALICE);
                    assertThat(service.call(method, request, ALICE).get(0))
                            .as("a call of %s after %s has failed", method, failed)
                            .isNotInstanceOf(KvorumException.class);
                }
            }
        });
    }

    @Test
    void required_svc3_aCallerWithoutPermissionGetsNoResultOfAnother() {
        unarySamples().forEach((method, request) -> {
            if (innerCallsOf(method, request).isEmpty()) {
                return;
            }
            try (ServiceUnderTest service = create()) {
                Optional<String> denied = Optional.of(service.tokenOf(BOB));
                service.inner().failWith(call -> call.token().equals(denied), ErrorCode.PERMISSION_DENIED);
                assertThat(service.call(method, request, ALICE, ALICE, BOB, BOB, ALICE))
                        .as("which calls of %s fail if only the third and fourth caller lack permission", method)
                        .map(KvorumException.class::isInstance)
                        .containsExactly(false, false, true, true, false);
            }
        });
    }

    @Test
    void required_svc4_aWriteThatTimedOutIsNotRepeated() {
        unarySamples().forEach((method, request) -> {
            for (InnerCalls.Call write : innerCallsOf(method, request).stream()
                    .filter(InnerCalls.Call::mayWrite)
                    .toList()) {
                try (ServiceUnderTest service = failing(call -> call.number() == write.number(), ErrorCode.TIMEOUT)) {
                    service.call(method, request, ALICE);
                    List<InnerCalls.Call> calls = service.inner().calls();
                    assertThat(calls.subList(write.number() + 1, calls.size()))
                            .as("the inner calls of %s after a write has timed out", method)
                            .noneMatch(later -> later.request()
                                    .equals(calls.get(write.number()).request()));
                }
            }
        });
    }

    @Test
    void required_svc5_closeMayBeRepeatedDuringCalls() {
        skipIfASampleFails();
        try (ServiceUnderTest service = create()) {
            unarySamples().forEach((method, request) -> service.start(method, request, ALICE, BOB));
            assertThatCode(service.service()::close).doesNotThrowAnyException();
            assertThatCode(service.service()::close).doesNotThrowAnyException();
        }
    }
}
