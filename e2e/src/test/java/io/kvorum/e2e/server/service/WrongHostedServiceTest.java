package io.kvorum.e2e.server.service;

import static io.kvorum.tck.ContractRun.notices;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.HostedServiceContract;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A service that breaks a rule on a real member fails that rule's test. */
@Tag("deep")
final class WrongHostedServiceTest {
    private static final String RESPONDS = "required_svc13_everyStreamHasASampleAndResponds";
    private static final String BACK_PRESSURE = "required_svc14_aRefusedResponseIsOfferedAgain";
    private static final String CANCELLATION = "required_svc15_cancelledStreamsLeaveNothingBehind";
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    @TestFactory
    List<DynamicTest> theKitNoticesEachFlaw() {
        return List.of(
                notices(Right.class, LacksASample.class, RESPONDS),
                notices(Right.class, RespondsAfterItsEnd.class, RESPONDS),
                notices(Right.class, IgnoresErrors.class, "required_svc13_aFailedInnerCallDoesNotLeaveAStreamWaiting"),
                notices(Right.class, UsesItsOwnUser.class, "required_svc3_aCallerWithoutPermissionGetsNoStreamOfKeys"),
                notices(
                        Right.class,
                        UsesItsOwnUser.class,
                        "required_svc3_aCallerWithoutPermissionGetsNoResultOfAnother"),
                notices(Right.class, EndsTwice.class, "required_svc2_everyUnaryMethodHasASampleAndResponds"),
                notices(Right.class, DropsResponses.class, BACK_PRESSURE),
                notices(Right.class, ChatDropsResponses.class, BACK_PRESSURE),
                notices(Right.class, KeepsItsTimer.class, CANCELLATION),
                notices(Right.class, DetachesItsWatch.class, CANCELLATION));
    }

    static final class LacksASample extends Base {
        @Override
        protected Map<String, Message> sampleRequests() {
            return Map.of("Echo", Sample.getDefaultInstance());
        }
    }

    static final class RespondsAfterItsEnd extends Base {
        @Override
        void send(Sink<Sample> sink, Sample response) {
            sink.offer(response);
            sink.complete();
            sink.offer(response);
        }
    }

    static final class IgnoresErrors extends Base {
        @Override
        void read(ServiceContext context, RequestContext call, Reply<Object> reply) {
            super.read(context, call, Reply.of(reply::complete, error -> {}));
        }
    }

    static final class UsesItsOwnUser extends Base {
        @Override
        RequestContext identity(ServiceContext context, RequestContext call) {
            return context.ownContext();
        }
    }

    static final class EndsTwice extends Base {
        @Override
        void read(ServiceContext context, RequestContext call, Reply<Object> reply) {
            super.read(context, call, Reply.of(found -> List.of(found, found).forEach(reply::complete), reply::fail));
        }
    }

    static final class DropsResponses extends Base {
        @Override
        void list(ServiceContext context, RequestContext call, Sink<Sample> sink) {
            AtomicInteger next = new AtomicInteger();
            Runnable tick = () -> sink.offer(
                    Sample.newBuilder().setRatio(next.incrementAndGet()).build());
            call.onCancel(context.repeat(Duration.ofMillis(10), tick)::cancel);
        }
    }

    static final class ChatDropsResponses extends Base {
        @Override
        void chat(Sample request, Sink<Sample> sink) {
            sink.offer(request);
            sink.complete();
        }
    }

    static final class KeepsItsTimer extends Base {
        @Override
        void list(ServiceContext context, RequestContext call, Sink<Sample> sink) {
            context.repeat(Duration.ofHours(1), () -> {});
            super.list(context, call, sink);
        }
    }

    static final class DetachesItsWatch extends Base {
        @Override
        void list(ServiceContext context, RequestContext call, Sink<Sample> sink) {
            Watch watch = context.services().find(Watch.class).orElseThrow();
            watch.open(call.detached(), Sink.of(response -> {}, () -> {}, error -> {}));
            super.list(context, call, sink);
        }
    }

    static final class Right extends Base {}

    /** Has a method of each kind. It calls {@code Maintenance} and {@code Auth}, which only a real member has. */
    abstract static class Base extends HostedServiceContract implements ServiceFactory {
        void read(ServiceContext context, RequestContext call, Reply<Object> reply) {
            context.services().call(identity(context, call), READ, reply);
        }

        void list(ServiceContext context, RequestContext call, Sink<Sample> sink) {
            read(context, call, Reply.of(found -> send(sink, Sample.getDefaultInstance()), sink::fail));
        }

        void chat(Sample request, Sink<Sample> sink) {
            send(sink, request);
        }

        void send(Sink<Sample> sink, Sample response) {
            AtomicBoolean sent = new AtomicBoolean();
            Runnable attempt = () -> sent.set(sent.get() || sink.offer(response));
            sink.onReady(attempt);
            attempt.run();
        }

        private void echo(ServiceContext context, RequestContext call, Sample request, Reply<Sample> reply) {
            Reply<Object> afterAuth = Reply.of(auth -> read(context, call, reply.from(found -> request)), reply::fail);
            Reply<Object> afterStatus = Reply.of(
                    status -> context.services()
                            .call(identity(context, call), AuthStatusRequest.getDefaultInstance(), afterAuth),
                    reply::fail);
            context.services().call(identity(context, call), StatusRequest.getDefaultInstance(), afterStatus);
        }

        RequestContext identity(ServiceContext context, RequestContext call) {
            return call;
        }

        private ClientStream<Sample> openChat(Sink<Sample> sink) {
            return new ClientStream<>() {
                @Override
                public void request(Sample request) {
                    chat(request, sink);
                }

                @Override
                public void halfClose() {}

                @Override
                public void close() {}
            };
        }

        @Override
        public Service create(Config config, ServiceContext context) {
            var probe = new RpcService<>(ProbeProto.getDescriptor().findServiceByName("Probe"), Service.class);
            Sample sample = Sample.getDefaultInstance();
            Rpc.Unary<Service, Sample, Sample> echo =
                    (self, call, request, reply) -> echo(context, call, request, reply);
            Rpc.ServerStream<Service, Sample, Sample> list = (self, call, request, sink) -> list(context, call, sink);
            Rpc.BothWays<Service, Sample, Sample> chat = (self, call, sink) -> openChat(sink);
            return () -> List.of(
                    probe.unary("Echo", Need.KEYS, sample, echo),
                    probe.serverStream("List", Need.KEYS, sample, list),
                    probe.bothWays("Chat", Need.IDENTITY, sample, chat));
        }

        @Override
        public String name() {
            return "flawed";
        }

        @Override
        protected ServiceFactory factory() {
            return this;
        }

        @Override
        protected Map<String, Message> sampleRequests() {
            Sample sample = Sample.getDefaultInstance();
            return Map.of("Echo", sample, "List", sample, "Chat", sample);
        }
    }
}
