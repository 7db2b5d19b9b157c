package io.kvorum.tck.interceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.tck.ContractRun;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** For each rule, an interceptor that breaks it fails the rule's test, and an asynchronous one that keeps it passes. */
final class WrongInterceptorTest {
    @TestFactory
    Stream<DynamicTest> eachFlawIsNoticed() {
        return Stream.of(
                notices(ProceedsAfterRefusing.class, "required_int1_readsAndWritesAreDecidedOnce"),
                notices(NeedsARequest.class, "required_int1_streamsAreDecidedOnce"),
                notices(ProceedsAfterRefusing.class, "required_int1_requestsOnStreamsAreDecidedOnce"),
                notices(NeedsARequest.class, "required_int1_callsOfTheV2ApiAreDecidedOnce"),
                notices(IgnoresUnknownMethods.class, "required_int1_unknownMethodsAreDecidedOnce"),
                notices(Blocks.class, "required_int2_neitherInterceptNorListenersWait"),
                notices(NeedsOneThread.class, "required_int3_callsFromSeveralThreadsAreDecidedOnce"),
                notices(ExpectsAResponse.class, "required_int4_listenersAcceptSuccess"),
                notices(ExpectsAResponse.class, "required_int4_listenersAcceptFailureAndCancellation"),
                notices(RetainsCalls.class, "required_int5_endedCallsAreNotRetained"),
                notices(ClosesOnce.class, "required_int6_closeMayBeRepeatedWhileACallIsInProgress"));
    }

    private static DynamicTest notices(Class<?> wrong, String test) {
        return ContractRun.notices(Asynchronous.class, wrong, test);
    }

    abstract static class Subject extends InterceptorContract implements InterceptorFactory {
        private final Function<InterceptorContext, Interceptor> constructor;

        Subject(Function<InterceptorContext, Interceptor> constructor) {
            this.constructor = constructor;
        }

        @Override
        protected InterceptorFactory factory() {
            return this;
        }

        @Override
        public String name() {
            return "subject";
        }

        @Override
        public Interceptor create(Config config, InterceptorContext context) {
            return constructor.apply(context);
        }
    }

    static class Asynchronous extends Subject {
        Asynchronous() {
            super(context -> {
                Lane lane = context.runtime().lane("decisions", 64);
                return call -> {
                    if (!lane.offer(call::proceed)) {
                        call.refuse(ErrorCode.TOO_MANY_REQUESTS.exception());
                    }
                };
            });
        }
    }

    abstract static class Wrong extends Subject {
        Wrong(Function<InterceptorContext, Interceptor> constructor) {
            super(constructor);
        }

        /** These interceptors decide immediately or never. */
        @Override
        protected int timeoutSeconds() {
            return 0;
        }
    }

    private static Interceptor proceedsIf(Predicate<Call> condition) {
        return call -> {
            if (condition.test(call)) {
                call.proceed();
            }
        };
    }

    static class ProceedsAfterRefusing extends Wrong {
        ProceedsAfterRefusing() {
            super(context -> call -> {
                if (call.user().isEmpty()) {
                    call.refuse(ErrorCode.USER_EMPTY.exception());
                }
                call.proceed();
            });
        }
    }

    static class NeedsARequest extends Wrong {
        NeedsARequest() {
            super(context -> proceedsIf(call -> call.request(Object.class).isPresent()));
        }
    }

    static class IgnoresUnknownMethods extends Wrong {
        IgnoresUnknownMethods() {
            super(context -> proceedsIf(call -> call.method().startsWith("etcdserverpb.")));
        }
    }

    static class Blocks extends Wrong {
        Blocks() {
            super(context -> call -> {
                call.onEnd(outcome -> LockSupport.parkNanos(10_000));
                LockSupport.parkNanos(10_000);
                call.proceed();
            });
        }
    }

    static class NeedsOneThread extends Wrong {
        NeedsOneThread() {
            super(context -> {
                AtomicReference<Thread> owner = new AtomicReference<>();
                return proceedsIf(call -> owner.compareAndSet(null, Thread.currentThread())
                        || Thread.currentThread().equals(owner.get()));
            });
        }
    }

    static class ExpectsAResponse extends Wrong {
        ExpectsAResponse() {
            super(context -> call -> {
                call.onEnd(outcome -> assertThat(outcome.response(Object.class)).isPresent());
                call.proceed();
            });
        }
    }

    static class RetainsCalls extends Wrong {
        RetainsCalls() {
            super(context -> {
                List<Call> seen = new ArrayList<>();
                return proceedsIf(seen::add);
            });
        }
    }

    static class ClosesOnce extends Wrong {
        ClosesOnce() {
            super(context -> new Interceptor() {
                private final AtomicBoolean closed = new AtomicBoolean();

                @Override
                public void intercept(Call call) {
                    call.proceed();
                }

                @Override
                public void close() {
                    if (closed.getAndSet(true)) {
                        throw new IllegalStateException("already closed");
                    }
                }
            });
        }
    }
}
