package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.call.KnownContext;
import io.kvorum.engine.health.Monitoring;
import io.kvorum.examples.freeze.FreezePlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What the server does for a transport that manages its own sockets: it counts its calls, and lends it an identity. */
@Tag("slow")
final class PluginTransportTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final String USER = "kvorum-service/transport/own";

    private final OwnSockets transport = new OwnSockets();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.kvorum.server.clients.TransportUser");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private Kvorum member;

    @BeforeEach
    void start() {
        member = Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(transport)
                .setting("client-transports", "grpc,http,own")
                .setting("bcrypt-cost", "4")
                .plugin(new FreezePlugin())
                .setting("interceptors", "freeze")
                .start();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(log);
        logger.setLevel(null);
        member.close();
    }

    @Test
    void callsCountOnceInTheSameSeriesAsThoseOfGrpcAndHttp() {
        call(newCall(), GET);
        transport
                .services
                .find(Kv.class)
                .orElseThrow()
                .range(newCall(), RangeRequest.getDefaultInstance(), Reply.of(found -> {}, error -> {}));
        Http.post(member.clientEndpoint() + "/v3/kv/range", "{\"key\": \"aw==\"}");
        member.client().kv().range(GET);

        awaitCount("started_total{", "Range", 4);
        awaitCount("msg_received_total{", "Range", 4);
        awaitCount("msg_sent_total{", "Range", 3);
        awaitCount("handled_total{grpc_code=\"OK\"", "Range", 3);
        awaitCount("handled_total{grpc_code=\"InvalidArgument\"", "Range", 1);
    }

    @Test
    void aStreamCountsAsOneCall() {
        ClientCall call = newCall();
        WatchStream stream = transport
                .services
                .find(Watch.class)
                .orElseThrow()
                .open(call, Sink.<WatchAnswer>of(event -> {}, () -> {}, error -> {}));
        awaitCount("started_total{", "Watch", 1);

        stream.close();
        awaitCount("handled_total{grpc_code=\"Canceled\"", "Watch", 1);
        call.cancel();
        awaitCount("handled_total{grpc_code=\"Canceled\"", "Watch", 1);
    }

    @Test
    void withoutItsUserTheOwnIdentityIsDeniedEveryRpcThatNeedsALogin() {
        RequestContext root = enableAuthentication();
        call(root, LeaseGrantRequest.newBuilder().setID(1).setTTL(3_600).build());
        RequestContext own = transport.context.withOwnIdentity(newCall());
        List<Message> requests = List.of(
                LeaseGrantRequest.newBuilder().setTTL(3_600).build(),
                LeaseTimeToLiveRequest.newBuilder().setID(1).build(),
                LeaseLeasesRequest.getDefaultInstance(),
                LeaseRevokeRequest.newBuilder().setID(1).build(),
                LockRequest.newBuilder().setName(KEY).build(),
                CampaignRequest.newBuilder().setName(KEY).build(),
                TxnRequest.getDefaultInstance(),
                MemberListRequest.getDefaultInstance(),
                AuthUserGetRequest.newBuilder().setName(USER).build(),
                AuthRoleGetRequest.newBuilder().setRole("root").build(),
                AlarmRequest.getDefaultInstance(),
                StatusRequest.getDefaultInstance(),
                Monitoring.CLUSTER_HEALTH.request());

        assertThat(requests)
                .allSatisfy(request ->
                        assertThatThrownBy(() -> call(own, request)).hasMessageContaining("permission denied"));
        assertThat(new Renewals(own).renew()).contains("permission denied");
        assertThat(((LeaseLeasesResponse) call(root, LeaseLeasesRequest.getDefaultInstance())).getLeasesCount())
                .isOne();
        call(own, AuthStatusRequest.getDefaultInstance());

        addOwnUser(root);
        call(own, LeaseGrantRequest.newBuilder().setTTL(3_600).build());
        call(own, StatusRequest.getDefaultInstance());
        Renewals renewals = new Renewals(own);
        assertThat(renewals.renew()).isEqualTo("renewed");
        call(root, AuthUserDeleteRequest.newBuilder().setName(USER).build());
        assertThat(renewals.renew()).contains("permission denied");
    }

    @Test
    void aServiceWithoutAUserStillGrantsLeases() {
        enableAuthentication();
        RequestContext service = new KnownContext(newCall(), KnownCaller.ofService("counter", (user, error) -> {}));

        assertThat(call(service, LeaseGrantRequest.newBuilder().setTTL(60).build()))
                .isInstanceOf(LeaseGrantResponse.class);
    }

    @Test
    void anInterceptorsRefusalCausesNoAdviceToGrantARole() {
        RequestContext own = transport.context.withOwnIdentity(newCall());
        PutRequest frozen = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/frozen/a"))
                .build();

        assertThatThrownBy(() -> call(own, frozen)).hasMessageContaining("permission denied");
        enableAuthentication();
        assertThatThrownBy(() -> call(own, frozen)).hasMessageContaining("permission denied");
        assertThat(warnings()).isEmpty();

        assertThatThrownBy(() -> call(own, GET)).hasMessageContaining("permission denied");
        assertThat(warnings()).singleElement().asString().contains(USER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"range", "watch"})
    void aDeniedStreamCausesTheAdviceToGrantARole(String stream) {
        addOwnUser(enableAuthentication());
        RequestContext own = transport.context.withOwnIdentity(newCall());
        CompletableFuture<Object> end = new CompletableFuture<>();

        if (stream.equals("range")) {
            transport
                    .services
                    .find(Kv.class)
                    .orElseThrow()
                    .rangeStream(own, GET, Sink.of(end::complete, () -> {}, end::complete));
        } else {
            transport
                    .services
                    .find(Watch.class)
                    .orElseThrow()
                    .open(own, Sink.<WatchAnswer>of(end::complete, () -> {}, end::complete))
                    .request(WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                            .build());
        }

        Await.result(end);
        assertThat(warnings()).singleElement().asString().contains(USER);
    }

    @Test
    void theOwnIdentityHasExactlyThePermissionsOfItsUser() {
        RequestContext root = enableAuthentication();
        RequestContext own = transport.context.withOwnIdentity(newCall());
        assertThatThrownBy(() -> call(own, GET)).hasMessageContaining("permission denied");
        assertThatThrownBy(() -> call(transport.context.withOwnIdentity(root), GET))
                .hasMessageContaining("permission denied");

        call(root, AuthRoleAddRequest.newBuilder().setName("reader").build());
        call(
                root,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("reader")
                        .setPerm(Permission.newBuilder().setKey(KEY))
                        .build());
        addOwnUser(root);
        call(
                root,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(USER)
                        .setRole("reader")
                        .build());
        call(own, GET);
        assertThatThrownBy(() -> call(own, PutRequest.newBuilder().setKey(KEY).build()))
                .hasMessageContaining("permission denied");
        assertThatThrownBy(() -> call(newCall(), GET)).hasMessageContaining("user name is empty");
        assertThatThrownBy(() -> call(
                        newCall(),
                        AuthenticateRequest.newBuilder()
                                .setName(USER)
                                .setPassword("secret")
                                .build()))
                .hasMessageContaining("no password user");

        call(root, AuthUserDeleteRequest.newBuilder().setName(USER).build());
        assertThatThrownBy(() -> call(own, GET)).hasMessageContaining("permission denied");
    }

    /** Returns the context of root's calls. */
    private RequestContext enableAuthentication() {
        call(
                newCall(),
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());
        call(
                newCall(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        call(newCall(), AuthEnableRequest.getDefaultInstance());
        var login = (AuthenticateResponse) call(
                newCall(),
                AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());
        return RequestContext.background(RequestContext.NO_DEADLINE, Optional.of(login.getToken()), Runnable::run);
    }

    private void addOwnUser(RequestContext root) {
        call(
                root,
                AuthUserAddRequest.newBuilder()
                        .setName(USER)
                        .setPassword("secret")
                        .build());
    }

    private List<String> warnings() {
        synchronized (log) {
            return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    private ClientCall newCall() {
        return new ClientCall(transport.context.runtime().clientMemory(), "client", Runnable::run);
    }

    private Object call(RequestContext context, Message request) {
        CompletableFuture<Object> response = new CompletableFuture<>();
        transport.services.call(context, request, Reply.of(response::complete, response::completeExceptionally));
        return Await.result(response);
    }

    private void awaitCount(String series, String method, int count) {
        Await.until(
                () -> counts(series, method).equals(List.of((double) count)),
                60,
                series + " of " + method + " to be " + count);
    }

    private List<Double> counts(String series, String method) {
        return transport
                .context
                .runtime()
                .metrics()
                .exposition()
                .lines()
                .filter(line -> line.startsWith("grpc_server_" + series)
                        && line.contains("grpc_method=\"" + method + "\",grpc_service=\"etcdserverpb."))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }

    /** A keep-alive stream for lease 1. */
    private final class Renewals {
        private final KeepAliveStream stream;
        private volatile CompletableFuture<String> outcome = new CompletableFuture<>();

        Renewals(RequestContext context) {
            stream = transport
                    .services
                    .find(Lease.class)
                    .orElseThrow()
                    .keepAlive(
                            context,
                            Sink.of(
                                    response -> outcome.complete("renewed"),
                                    () -> {},
                                    error -> outcome.complete(error.text())));
        }

        String renew() {
            stream.request(LeaseKeepAliveRequest.newBuilder().setID(1).build());
            String result = Await.result(outcome);
            outcome = new CompletableFuture<>();
            return result;
        }
    }

    /** The test makes the calls that would come from its sockets. */
    private static final class OwnSockets implements KvorumPlugin, ClientTransportFactory, ClientTransport {
        private volatile ClientTransportContext context;
        private volatile Services services;

        @Override
        public String name() {
            return "own";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ClientTransportFactory> clientTransportFactories() {
            return List.of(this);
        }

        @Override
        public ClientTransport create(Config config, ClientTransportContext given) {
            context = given;
            return this;
        }

        @Override
        public void bind() {}

        @Override
        public List<String> boundUrls() {
            return List.of();
        }

        @Override
        public void serve(Services served) {
            services = served;
        }

        @Override
        public void drain(Duration limit) {}

        @Override
        public void close() {}
    }
}
