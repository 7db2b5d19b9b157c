package io.kvorum.examples.counter;

import static io.kvorum.tck.ContractRun.notices;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.google.protobuf.Message;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.ServiceContract;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A counter that breaks a rule fails that rule's test. The archetype's project covers SVC-3. */
final class WrongCounterTest {
    @TestFactory
    List<DynamicTest> theKitNoticesEachFlaw() {
        return List.of(
                notices(Right.class, EndsTwice.class, "required_svc2_everyUnaryMethodHasASampleAndResponds"),
                notices(Right.class, RetriesAfterErrors.class, "required_svc4_aWriteThatTimedOutIsNotRepeated"));
    }

    @Test
    void theCounterPassesOverScriptedServices() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(Right.class))
                .execute()
                .testEvents()
                .assertStatistics(counts -> counts.started(6).succeeded(6));
    }

    @Test
    void theTestsThatNeedAFailingSampleAreSkipped() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(AlwaysFails.class))
                .execute()
                .testEvents()
                .assertStatistics(counts -> counts.failed(1).aborted(4).succeeded(1));
    }

    /** The unchanged counter, tested without a member. */
    static final class Right extends Flawed {
        @Override
        void txn(Kv kv, RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
            kv.txn(context, request, reply);
        }
    }

    static final class AlwaysFails extends Flawed {
        @Override
        void txn(Kv kv, RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
            throw new IllegalStateException("not implemented");
        }
    }

    static final class EndsTwice extends Flawed {
        @Override
        void txn(Kv kv, RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
            kv.txn(context, request, Reply.of(result -> List.of(result, result).forEach(reply::complete), reply::fail));
        }
    }

    static final class RetriesAfterErrors extends Flawed {
        @Override
        void txn(Kv kv, RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
            kv.txn(context, request, Reply.of(reply::complete, error -> kv.txn(context, request, reply)));
        }
    }

    /** The counter, with another way to send its transactions. */
    abstract static class Flawed extends ServiceContract implements ServiceFactory {
        abstract void txn(Kv kv, RequestContext context, TxnRequest request, Reply<TxnAnswer> reply);

        @Override
        public String name() {
            return "flawed";
        }

        @Override
        @SuppressWarnings("unchecked") // the parameters of Kv.txn
        public Service create(Config config, ServiceContext context) {
            Kv kv = context.services().find(Kv.class).orElseThrow();
            return new CounterService((Kv) Proxy.newProxyInstance(
                    Kv.class.getClassLoader(), new Class<?>[] {Kv.class}, (proxy, method, arguments) -> {
                        if (arguments[1] instanceof TxnRequest request) {
                            txn(kv, (RequestContext) arguments[0], request, (Reply<TxnAnswer>) arguments[2]);
                            return null;
                        }
                        return method.invoke(kv, arguments);
                    }));
        }

        @Override
        protected ServiceFactory factory() {
            return this;
        }

        @Override
        protected Map<String, Message> sampleRequests() {
            return new CounterContractTest().sampleRequests();
        }
    }
}
