package io.kvorum.e2e.transports;

import static io.kvorum.e2e.fixtures.Requests.op;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No request that parses ends the server, and none that was replicated ends its next start. */
public class OddRequestsIT {
    /** Says nothing of the request, but of a server that is gone, hangs or fell into a fault of its own. */
    private static final Set<Status.Code> FAULTS =
            EnumSet.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.INTERNAL);

    @TempDir
    Path directory;

    private ServerProcess server;
    private GrpcClient client;

    @Test
    void everyValueOfEveryFieldIsAnsweredAndTheNextStartSucceeds() {
        server = ServerProcess.in(directory).start();
        try {
            client = new GrpcClient(server.endpoint());
            askAll();
            assertThat(server.log()).doesNotContain("Exception").doesNotContain("\tat ");
            int hash = hash();
            server.kill();
            server.start();
            assertThat(hash()).isEqualTo(hash);
            assertThat(client.put("afterwards", "x")).isPositive();
        } finally {
            client.close();
            server.close();
        }
    }

    private void askAll() {
        ask(
                "kv/put",
                Requests.put("a", "1").setPrevKv(true).build(),
                put -> client.kv().put((PutRequest) put));
        ask("kv/txn", transaction(), txn -> client.kv().txn((TxnRequest) txn));
        ask(
                "lease/grant",
                LeaseGrantRequest.newBuilder().setTTL(600).build(),
                grant -> client.lease().leaseGrant((LeaseGrantRequest) grant));
        ask(
                "lease/revoke",
                LeaseRevokeRequest.newBuilder().setID(5).build(),
                revoke -> client.lease().leaseRevoke((LeaseRevokeRequest) revoke));
        ask(
                "maintenance/alarm",
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.ACTIVATE)
                        .setAlarm(AlarmType.NOSPACE)
                        .build(),
                alarm -> client.maintenance().alarm((AlarmRequest) alarm));
        clearAlarms();
        ask(
                "kv/deleterange",
                Requests.delete("a", "b").build(),
                delete -> client.kv().deleteRange((DeleteRangeRequest) delete));
        ask(
                "kv/compaction",
                CompactionRequest.newBuilder().setRevision(2).build(),
                compaction -> client.kv().compact((CompactionRequest) compaction));
    }

    private static TxnRequest transaction() {
        return Requests.txn(
                        op(Requests.put("b", "1")),
                        op(Requests.range("a", "z")),
                        op(Requests.delete("c", "d")),
                        op(Requests.txn(op(Requests.put("e", "1")), op(Requests.range("a", "z")))))
                .addCompare(Requests.missing("missing"))
                .addFailure(op(Requests.put("b", "2")))
                .build();
    }

    private void ask(String path, Message request, Function<Message, Message> call) {
        for (Message odd : OddRequests.of(request)) {
            try {
                call.apply(odd);
            } catch (StatusRuntimeException refusal) {
                assertThat(refusal.getStatus().getCode())
                        .as("%s %s", path, refusal)
                        .isNotIn(FAULTS);
            }
            try {
                var answer = Http.post(server.endpoint() + "/v3/" + path, OddRequests.json(odd));
                assertThat(answer.statusCode())
                        .as("%s: %s", path, answer.body())
                        .isNotIn(503, 504);
            } catch (UncheckedIOException noAnswer) {
                throw new AssertionError("no answer to " + path + " " + odd + "\n" + server.log(), noAnswer);
            }
        }
    }

    private void clearAlarms() {
        client.maintenance()
                .alarm(AlarmRequest.getDefaultInstance())
                .getAlarmsList()
                .forEach(active -> client.maintenance()
                        .alarm(AlarmRequest.newBuilder()
                                .setAction(AlarmAction.DEACTIVATE)
                                .setMemberID(active.getMemberID())
                                .setAlarm(active.getAlarm())
                                .build()));
    }

    private int hash() {
        return client.maintenance().hashKV(HashKVRequest.getDefaultInstance()).getHash();
    }
}
