package io.kvorum.transport.http;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.Message;
import com.google.protobuf.StructProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.Value;
import com.google.protobuf.WrappersProto;
import io.kvorum.api.ClientStream;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.api.rpc.Services;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.Stream;

/** A plug-in's service that returns its requests, which have a field of each well-known type. */
final class EchoService {
    private static final String FILE = """
            name: "trial.proto" package: "trial" syntax: "proto3"
            message_type {
              name: "All"
              field { number: 1 name: "struct" type_name: ".google.protobuf.Struct" }
              field { number: 2 name: "value" type_name: ".google.protobuf.Value" }
              field { number: 3 name: "values" type_name: ".google.protobuf.Value" label: LABEL_REPEATED }
              field { number: 4 name: "list" type_name: ".google.protobuf.ListValue" }
              field { number: 5 name: "time" type_name: ".google.protobuf.Timestamp" }
              field { number: 6 name: "span" type_name: ".google.protobuf.Duration" }
              field { number: 7 name: "mask" type_name: ".google.protobuf.FieldMask" }
              field { number: 8 name: "big" type_name: ".google.protobuf.UInt64Value" }
              field { number: 9 name: "flag" type_name: ".google.protobuf.BoolValue" }
              field { number: 10 name: "data" type_name: ".google.protobuf.BytesValue" }
              field { number: 11 name: "ratio" type_name: ".google.protobuf.FloatValue" }
              field { number: 12 name: "any" type_name: ".google.protobuf.Any" }
              field { number: 13 name: "by_name" type_name: "ByNameEntry" label: LABEL_REPEATED }
              field { number: 14 name: "nothing" type_name: ".google.protobuf.NullValue" oneof_index: 0 }
              field { number: 15 name: "empty" type_name: ".google.protobuf.Empty" oneof_index: 0 }
              field { number: 16 name: "values_given" type: TYPE_INT32 }
              oneof_decl { name: "choice" }
              nested_type { name: "Inner" field { number: 1 name: "big_number" type: TYPE_INT64 } }
              nested_type {
                name: "ByNameEntry" options { map_entry: true }
                field { number: 1 name: "key" type: TYPE_STRING }
                field { number: 2 name: "value" type_name: ".google.protobuf.Duration" }
              }
            }
            service {
              name: "Echo"
              method { name: "Unary" input_type: "All" output_type: "All" }
              method { name: "Down" input_type: "All" output_type: "All" server_streaming: true }
              method { name: "Both" input_type: "All" output_type: "All" client_streaming: true server_streaming: true }
              method {
                name: "Values" input_type: ".google.protobuf.Value" output_type: ".google.protobuf.Value"
                client_streaming: true server_streaming: true
              }
            }
            """;

    final Descriptor all = describe().findMessageTypeByName("All");
    volatile Message lastRequest;

    private static FileDescriptor describe() {
        FileDescriptor[] imports = {
            AnyProto.getDescriptor(),
            DurationProto.getDescriptor(),
            EmptyProto.getDescriptor(),
            FieldMaskProto.getDescriptor(),
            StructProto.getDescriptor(),
            TimestampProto.getDescriptor(),
            WrappersProto.getDescriptor()
        };
        try {
            FileDescriptorProto.Builder file = TextFormat.parse(FILE, FileDescriptorProto.class).toBuilder();
            Stream.of(imports).map(FileDescriptor::getName).forEach(file::addDependency);
            return FileDescriptor.buildFrom(file.build(), imports);
        } catch (TextFormat.ParseException | DescriptorValidationException invalid) {
            throw new IllegalStateException(invalid);
        }
    }

    Services services(NodeHealth health) {
        var echo = new RpcService<>(all.getFile().findServiceByName("Echo"), EchoService.class);
        Message request = DynamicMessage.getDefaultInstance(all);
        Message value = Value.getDefaultInstance();
        return Services.builder()
                .add(NodeHealth.class, health)
                .add(EchoService.class, this)
                .declare(echo.unary("Unary", Need.NOTHING, request, EchoService::unary, "trial/unary"))
                .declare(echo.serverStream("Down", Need.NOTHING, request, EchoService::down, "trial/down"))
                .declare(echo.bothWays("Both", Need.NOTHING, request, EchoService::both, "trial/both"))
                .declare(echo.bothWays("Values", Need.NOTHING, value, EchoService::both, "trial/values"))
                .build();
    }

    private void unary(RequestContext context, Message request, Reply<Message> reply) {
        lastRequest = request;
        reply.complete(request);
    }

    private void down(RequestContext context, Message request, Sink<Message> sink) {
        ClientStream<Message> stream = both(context, sink);
        stream.request(request);
        stream.halfClose();
    }

    private ClientStream<Message> both(RequestContext context, Sink<Message> sink) {
        EchoStream stream = new EchoStream(sink);
        sink.onReady(stream::send);
        return stream;
    }

    /** The gateway calls it only on the connection's event loop. */
    private static final class EchoStream implements ClientStream<Message> {
        private final Sink<Message> sink;
        private final Queue<Message> unsent = new ArrayDeque<>();
        private boolean halfClosed;

        EchoStream(Sink<Message> sink) {
            this.sink = sink;
        }

        @Override
        public void request(Message request) {
            unsent.add(request);
            send();
        }

        @Override
        public void halfClose() {
            halfClosed = true;
            send();
        }

        @Override
        public void close() {}

        void send() {
            while (!unsent.isEmpty() && sink.offer(unsent.element())) {
                unsent.remove();
            }
            if (halfClosed && unsent.isEmpty()) {
                sink.complete();
            }
        }
    }
}
