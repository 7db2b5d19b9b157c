package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.TextFormat;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.client.Conversation;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same requests to Kvorum and etcd 3.7, and checks that they set every field of every request message. */
final class RequestFieldsIT {
    private static final Path REQUESTS = Path.of("src/test/resources/request-fields.txt");
    private static final List<MethodDescriptor> METHODS =
            EtcdRpcs.ALL.stream().map(Rpc::method).toList();

    private final Set<String> sentFields = new HashSet<>();

    @Test
    void everyRequestFieldIsComparedWithEtcd(@TempDir Path directory) throws IOException {
        assumeTrue(System.getProperty("kvorum.etcd37") != null, "program etcd 3.7 is not named by -Dkvorum.etcd37");
        try (RealEtcd etcd = RealEtcd.start(Programs.referenceEtcd(), directory);
                EmbeddedServers servers = new EmbeddedServers()) {
            String kvorum =
                    servers.inMemory("listen-peer-urls", "http://127.0.0.1:0").clientEndpoint();
            List<String> expected = responsesOf(etcd.endpoint());
            assertThat(responsesOf(kvorum))
                    .zipSatisfy(expected, (ours, theirs) -> assertThat(ours).isEqualTo(theirs));
        }
        Set<String> declared = new HashSet<>();
        METHODS.forEach(method -> addDeclaredFields(method.getInputType(), declared));
        assertThat(declared).hasSizeGreaterThan(100).isSubsetOf(sentFields);
    }

    private List<String> responsesOf(String endpoint) throws IOException {
        List<String> responses = new ArrayList<>();
        Map<MethodDescriptor, Conversation<DynamicMessage>> streams = new HashMap<>();
        try (EtcdClient client = EtcdClient.of(endpoint).within(Duration.ofSeconds(90))) {
            long self = client.maintenance()
                    .status(StatusRequest.getDefaultInstance())
                    .getHeader()
                    .getMemberId();
            long added = 0;
            for (String line : Files.readAllLines(REQUESTS)) {
                if (line.startsWith("#")) {
                    continue;
                }
                String name = line.split(" ")[0];
                MethodDescriptor method = METHODS.stream()
                        .filter(one -> one.getName().equals(name))
                        .findFirst()
                        .orElseThrow();
                Message.Builder request = DynamicMessage.newBuilder(method.getInputType());
                TextFormat.merge(
                        line.substring(name.length())
                                .replace("$SELF", Long.toUnsignedString(self))
                                .replace("$ADDED", Long.toUnsignedString(added))
                                .replace("$PORT", Integer.toString(ServerProcess.freePort())),
                        request);
                addSentFields(request.build());
                try {
                    Message response = call(client, streams, method, request.build());
                    if (name.equals("MemberAdd")) {
                        added = MemberAddResponse.parseFrom(response.toByteString())
                                .getMember()
                                .getID();
                    }
                    responses.add(line + "\n" + comparable(name, response));
                } catch (EtcdException failure) {
                    responses.add(line + "\n" + failure.status() + ": " + failure.text());
                }
            }
        }
        return responses;
    }

    private static Message call(
            EtcdClient client,
            Map<MethodDescriptor, Conversation<DynamicMessage>> streams,
            MethodDescriptor method,
            Message request) {
        String path = method.getService().getFullName() + "/" + method.getName();
        Parser<DynamicMessage> parser =
                DynamicMessage.getDefaultInstance(method.getOutputType()).getParserForType();
        if (!method.isClientStreaming()) {
            return client.methods().change(path, request, parser);
        }
        Conversation<DynamicMessage> stream =
                streams.computeIfAbsent(method, unused -> client.methods().converse(path, parser));
        if (request.getSerializedSize() > 0) {
            stream.send(request);
        }
        return stream.next().orElseThrow();
    }

    /** Masks IDs, addresses, tokens and the remaining TTL. Members are ordered by their IDs, so their lines are sorted. */
    private static String comparable(String method, Message response) {
        String text = TextFormat.printer()
                .printToString(response)
                .replaceAll("(cluster_id|member_id|raft_term|token|URLs): .*", "$1");
        if (method.startsWith("Member")) {
            return text.replaceAll("ID: .*", "ID").lines().sorted().collect(Collectors.joining("\n"));
        }
        return method.equals("LeaseTimeToLive") ? text.replaceAll("\\bTTL: \\d+", "TTL") : text;
    }

    private void addSentFields(Object value) {
        if (value instanceof List<?> repeated) {
            repeated.forEach(this::addSentFields);
        } else if (value instanceof Message message) {
            message.getAllFields().forEach((field, content) -> {
                sentFields.add(field.getFullName());
                addSentFields(content);
            });
        }
    }

    private static void addDeclaredFields(Descriptor message, Set<String> names) {
        for (FieldDescriptor field : message.getFields()) {
            if (names.add(field.getFullName()) && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                addDeclaredFields(field.getMessageType(), names);
            }
        }
    }
}
