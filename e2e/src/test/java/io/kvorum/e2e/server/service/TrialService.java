package io.kvorum.e2e.server.service;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.StringValue;
import com.google.protobuf.WrappersProto;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The service {@code NAME.Trial}, whose messages are strings. */
final class TrialService implements Service {
    final ServiceContext context;

    /** Taken while the factory runs, as services usually do. */
    final Services services;

    /** The contexts of all streams so far. Confined to the service's thread. */
    final List<RequestContext> streams = new ArrayList<>();

    private final String name;
    private final List<Reply<StringValue>> waiting = new ArrayList<>();

    /** @param onCreate runs in the factory */
    record Plugin(String name, Consumer<ServiceContext> onCreate, CompletableFuture<TrialService> created)
            implements KvorumPlugin, ServiceFactory {
        Plugin(String name, Consumer<ServiceContext> onCreate) {
            this(name, onCreate, new CompletableFuture<>());
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ServiceFactory> serviceFactories() {
            return List.of(this);
        }

        @Override
        public Service create(Config config, ServiceContext context) {
            onCreate.accept(context);
            created.complete(new TrialService(name, context));
            return created.join();
        }
    }

    private TrialService(String name, ServiceContext context) {
        this.name = name;
        this.context = context;
        this.services = context.services();
    }

    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var trial = new RpcService<>(descriptor(name), TrialService.class);
        StringValue text = StringValue.getDefaultInstance();
        return List.of(
                trial.unary("Wait", Need.NOTHING, text, TrialService::await),
                trial.unary("Release", Need.NOTHING, text, TrialService::release),
                trial.serverStream("Follow", Need.IDENTITY, text, TrialService::follow),
                trial.bothWays("Write", Need.KEYS, text, TrialService::write));
    }

    private void await(RequestContext call, StringValue request, Reply<StringValue> reply) {
        waiting.add(reply);
    }

    /** Ends the waiting calls, and responds with their number. */
    private void release(RequestContext call, StringValue request, Reply<StringValue> reply) {
        waiting.forEach(waiter -> waiter.complete(request));
        reply.complete(StringValue.of(Integer.toString(waiting.size())));
        waiting.clear();
    }

    /** Responds once, and stays open. */
    private void follow(RequestContext call, StringValue request, Sink<StringValue> sink) {
        streams.add(call);
        sink.offer(request);
    }

    /** Puts each key that it receives, and sends it back. */
    private ClientStream<StringValue> write(RequestContext call, Sink<StringValue> sink) {
        streams.add(call);
        return new ClientStream<>() {
            @Override
            public void request(StringValue key) {
                PutRequest put =
                        PutRequest.newBuilder().setKey(key.getValueBytes()).build();
                services.call(call, put, Reply.of(written -> sink.offer(key), sink::fail));
            }

            @Override
            public void halfClose() {
                sink.complete();
            }

            @Override
            public void close() {}
        };
    }

    static ServiceDescriptor descriptor(String name) {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName(name + ".proto")
                .setPackage(name)
                .addDependency(WrappersProto.getDescriptor().getFullName());
        ServiceDescriptorProto.Builder service = file.addServiceBuilder().setName("Trial");
        for (String method : List.of("Wait", "Release", "Follow", "Write")) {
            service.addMethodBuilder()
                    .setName(method)
                    .setInputType(".google.protobuf.StringValue")
                    .setOutputType(".google.protobuf.StringValue")
                    .setClientStreaming(method.equals("Write"))
                    .setServerStreaming(method.equals("Write") || method.equals("Follow"));
        }
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[] {WrappersProto.getDescriptor()})
                    .findServiceByName("Trial");
        } catch (DescriptorValidationException invalid) {
            throw new AssertionError(invalid);
        }
    }
}
