package io.kvorum.e2e.server.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.kvorumpb.RouteRequest;
import io.kvorum.api.kvorumpb.RouteResponse;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;

/** Has every kind of method, and misbehaves on request. */
final class ProbeService implements Service {
    final Semaphore blocked = new Semaphore(0);
    final Semaphore unblock = new Semaphore(0);
    final Semaphore closedChats = new Semaphore(0);

    private final Kv kv;
    private final Watch watches;
    private final String hookPath;

    ProbeService(ServiceContext context, String hookPath) {
        this.kv = context.services().find(Kv.class).orElseThrow();
        this.watches = context.services().find(Watch.class).orElseThrow();
        this.hookPath = hookPath;
    }

    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var probe = new RpcService<>(ProbeProto.getDescriptor().findServiceByName("Probe"), ProbeService.class);
        Sample sample = Sample.getDefaultInstance();
        return List.of(
                probe.unary("Echo", Need.NOTHING, sample, ProbeService::echo, "probe/echo"),
                probe.unary("EchoForRoot", Need.ROOT, sample, ProbeService::echo, "probe/root"),
                probe.unary("Misbehave", Need.NOTHING, sample, ProbeService::misbehave),
                probe.serverStream("List", Need.IDENTITY, sample, ProbeService::list, "probe/list"),
                probe.bothWays("Chat", Need.KEYS, sample, ProbeService::chat),
                probe.unary("Hook", Need.IDENTITY, RouteRequest.getDefaultInstance(), ProbeService::hook, hookPath));
    }

    private void echo(RequestContext context, Sample request, Reply<Sample> reply) {
        reply.complete(request);
    }

    private void misbehave(RequestContext context, Sample request, Reply<Message> reply) {
        RangeRequest read =
                RangeRequest.newBuilder().setKey(request.getTextBytes()).build();
        switch (request.getText()) {
            case "block" -> {
                blocked.release();
                unblock.acquireUninterruptibly();
                reply.complete(request);
            }
            case "error" -> throw new Error("not implemented");
            case "no error" -> reply.fail(null);
            case "wrong type" -> reply.complete(read);
            case "throw later" -> kv.range(context, read, Reply.of(found -> throwSecret(), reply::fail));
            default -> throwSecret();
        }
    }

    private static void throwSecret() {
        throw new IllegalStateException("a detail that is not for clients");
    }

    private static RangeRequest prefix(String prefix) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                .build();
    }

    private void list(RequestContext context, Sample request, Sink<Sample> sink) {
        RangeRequest read = prefix(request.getText());
        Outbox out = new Outbox(sink);
        kv.range(
                context,
                read,
                Reply.of(
                        found -> {
                            found.toMessage()
                                    .getKvsList()
                                    .forEach(pair -> out.add(Sample.newBuilder()
                                            .setTextBytes(pair.getValue())
                                            .build()));
                            out.finish();
                        },
                        sink::fail));
    }

    private ClientStream<Sample> chat(RequestContext context, Sink<Sample> sink) {
        Outbox out = new Outbox(sink);
        return new ClientStream<>() {
            @Override
            public void request(Sample request) {
                if (request.getText().equals("read")) {
                    kv.range(context, prefix("row/"), Reply.of(found -> out.add(request), sink::fail));
                    return;
                }
                if (request.getText().equals("throw")) {
                    watchAndThrow(context);
                }
                out.add(request);
            }

            @Override
            public void halfClose() {
                out.finish();
            }

            @Override
            public void close() {
                closedChats.release();
            }

            @Override
            public boolean hasDemand() {
                return true;
            }

            @Override
            public void onDemand(Runnable signal) {}
        };
    }

    /** Throws when the watch has been created. */
    private void watchAndThrow(RequestContext context) {
        WatchRequest.Builder create = WatchRequest.newBuilder();
        create.getCreateRequestBuilder().setKey(ByteString.copyFromUtf8("key"));
        Sink<WatchAnswer> throwing = new Sink<>() {
            @Override
            public boolean offer(WatchAnswer created) {
                throwSecret();
                return true;
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void onReady(Runnable signal) {}

            @Override
            public void complete() {}

            @Override
            public void fail(KvorumException failure) {}
        };
        watches.open(context, throwing).request(create.build());
    }

    private void hook(RequestContext context, RouteRequest request, Reply<RouteResponse> reply) {
        String summary = request.getMethod() + " " + request.getQuery() + " "
                + request.getBody().toStringUtf8();
        reply.complete(RouteResponse.newBuilder()
                .setStatus(202)
                .setContentType(request.getQuery().equals("split") ? "a\r\nSet-Cookie: b" : "text/x-probe")
                .setBody(ByteString.copyFromUtf8(summary))
                .build());
    }

    /** Holds the responses that the client is not ready for. */
    private static final class Outbox {
        private final Queue<Sample> unsent = new ArrayDeque<>();
        private final Sink<Sample> sink;
        private boolean finished;

        Outbox(Sink<Sample> sink) {
            this.sink = sink;
            sink.onReady(this::send);
        }

        void add(Sample response) {
            unsent.add(response);
            send();
        }

        void finish() {
            finished = true;
            send();
        }

        private void send() {
            while (!unsent.isEmpty() && sink.offer(unsent.element())) {
                unsent.remove();
            }
            if (finished && unsent.isEmpty()) {
                sink.complete();
            }
        }
    }
}
