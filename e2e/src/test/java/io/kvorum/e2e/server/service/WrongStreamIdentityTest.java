package io.kvorum.e2e.server.service;

import static io.kvorum.tck.ContractRun.notices;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.service.HostedServiceContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stream that reads with the service's own user fails SVC-3, wherever it reads. With its caller's context, the same stream passes. */
@Tag("slow")
final class WrongStreamIdentityTest {
    private static final Sample SAMPLE = Sample.getDefaultInstance();
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final Duration SOON = Duration.ofMillis(5);

    /** Where the stream reads. */
    enum Place {
        REQUEST,
        LATER_REQUEST,
        HALF_CLOSE,
        ON_READY,
        EXECUTOR,
        HOME_EXECUTOR,
        TIMER,
        /** One run reads, and the next one responds. */
        REPEATING_TIMER,
        /** The factory has started the timer. */
        SHARED_TIMER,
        OTHER_THREAD,
        WATCH
    }

    /** JUnit creates the contracts, so they cannot take it as an argument. */
    private static volatile Place place = Place.REQUEST;

    @ParameterizedTest
    @EnumSource
    void theKitFollowsTheCaller(Place where) throws Throwable {
        assertOnlyWrongFails(where, "required_svc3_aStreamRespondsOnlyWithResultsOfItsCaller");
    }

    @Test
    void aUserWithoutRolesGetsNoResponseToARequest() throws Throwable {
        assertOnlyWrongFails(Place.REQUEST, "required_svc3_aCallerWithoutPermissionGetsNoStreamOfKeys");
    }

    private static void assertOnlyWrongFails(Place where, String test) throws Throwable {
        place = where;
        notices(Right.class, Wrong.class, test).getExecutable().execute();
    }

    static final class Right extends Base {
        @Override
        RequestContext identity(ServiceContext context, RequestContext call) {
            return call;
        }
    }

    static final class Wrong extends Base {
        @Override
        RequestContext identity(ServiceContext context, RequestContext call) {
            return context.ownContext();
        }
    }

    /** Its background work reads all the time, which is no flaw. */
    abstract static class Base extends HostedServiceContract implements ServiceFactory {
        private final List<Runnable> forSharedTimer = new ArrayList<>();

        abstract RequestContext identity(ServiceContext context, RequestContext call);

        @Override
        public Service create(Config config, ServiceContext context) {
            context.repeat(SOON, () -> {
                context.services().call(context.ownContext(), READ, Reply.of(found -> {}, error -> {}));
                forSharedTimer.forEach(Runnable::run);
                forSharedTimer.clear();
            });
            var probe = new RpcService<>(ProbeProto.getDescriptor().findServiceByName("Probe"), Service.class);
            Rpc.BothWays<Service, Sample, Sample> chat = (self, call, sink) -> new Chat(context, call, sink);
            return () -> List.of(probe.bothWays("Chat", Need.IDENTITY, SAMPLE, chat));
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
            return Map.of("Chat", SAMPLE);
        }

        private final class Chat implements ClientStream<Sample> {
            private final ServiceContext context;
            private final RequestContext call;
            private final Sink<Sample> sink;
            private int requests;
            private boolean found;

            Chat(ServiceContext context, RequestContext call, Sink<Sample> sink) {
                this.context = context;
                this.call = call;
                this.sink = sink;
                if (place == Place.ON_READY) {
                    sink.onReady(this::read);
                } else if (place == Place.REPEATING_TIMER) {
                    call.onCancel(context.repeat(SOON, this::respondAndRead)::cancel);
                }
            }

            @Override
            public void request(Sample request) {
                requests++;
                switch (place) {
                    case REQUEST -> read();
                    case LATER_REQUEST -> read(requests == 1 ? call : identity(context, call), this::respond);
                    case HALF_CLOSE -> respond();
                    case EXECUTOR -> context.executor().execute(this::read);
                    case HOME_EXECUTOR -> call.homeExecutor().execute(this::read);
                    case TIMER -> context.schedule(SOON, this::read);
                    case SHARED_TIMER -> forSharedTimer.add(this::read);
                    case OTHER_THREAD -> CompletableFuture.runAsync(this::read).join();
                    case WATCH -> watch();
                    case ON_READY, REPEATING_TIMER -> {}
                }
            }

            @Override
            public void halfClose() {
                if (place == Place.HALF_CLOSE) {
                    read();
                }
            }

            @Override
            public void close() {}

            private void respondAndRead() {
                if (found) {
                    respond();
                }
                read(identity(context, call), () -> found = true);
            }

            private void watch() {
                WatchRequest.Builder create = WatchRequest.newBuilder();
                create.getCreateRequestBuilder().setKey(KEY);
                Sink<WatchAnswer> events = sink.mapping(response -> SAMPLE);
                Watch watch = context.services().find(Watch.class).orElseThrow();
                watch.open(identity(context, call), events).request(create.build());
            }

            private void read() {
                read(identity(context, call), this::respond);
            }

            private void read(RequestContext reader, Runnable next) {
                context.services().call(reader, READ, Reply.of(result -> next.run(), sink::fail));
            }

            private void respond() {
                sink.offer(SAMPLE);
            }
        }
    }
}
