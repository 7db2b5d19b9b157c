package io.kvorum.benchmarks.performance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class YcsbTest {
    private final Kvorum member = Kvorum.embedded().inMemory().port(0).start();
    private final ClientPool clients = new ClientPool(
            new LoadConnections(
                    new ClientAddress(URI.create(member.clientEndpoint()).getPort(), false), 1),
            List.of());

    @AfterEach
    void stop() {
        clients.close();
        member.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 100, 0", "1, 10, 0", "2, 0, 0", "3, 10, 10", "4, 10, 10", "5, 100, 0"})
    void eachWorkloadHasItsShareOfWritesAndInserts(int workload, int writes, int inserts) throws InterruptedException {
        YcsbRecords records = load(50);
        long revision = readAll().getHeader().getRevision();

        long operations = clients.run(
                        n -> n < 200, n -> YcsbWorkload.CORE.get(workload).execute(records, n))
                .operations();

        assertThat(operations).isEqualTo(200);
        assertThat(readAll().getHeader().getRevision() - revision).isEqualTo(writes);
        assertThat(readAll().getCount()).isEqualTo(50 + inserts);
    }

    @Test
    void aMissingRecordOrAWrongValueEndsTheRun() throws InterruptedException {
        YcsbRecords records = load(1);
        ByteString key = readAll().getKvs(0).getKey();

        PutRequest.Builder put =
                PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(new byte[YcsbRecords.VALUE_BYTES]));
        clients.write(List.of(RequestOp.newBuilder().setRequestPut(put).build()));
        assertThatThrownBy(() -> clients.run(n -> n < 100, n -> records.scan())).hasMessageContaining("never written");

        clients.write(List.of(RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build()));
        assertThatThrownBy(() -> clients.run(n -> n < 100, n -> records.read()))
                .hasMessageContaining("does not find that key");
    }

    @Test
    void ranksFollowZipfsLaw() {
        Zipfian ranks = new Zipfian(100);
        SplittableRandom random = new SplittableRandom(1);
        double[] counts = new double[100];
        for (int i = 0; i < 500_000; i++) {
            counts[ranks.next(random)]++;
        }

        assertThat(counts[0] / counts[9]).isCloseTo(Math.pow(10, 0.99), withinPercentage(5));
        assertThat(counts[0] / counts[99]).isCloseTo(Math.pow(100, 0.99), withinPercentage(10));
    }

    private YcsbRecords load(int count) throws InterruptedException {
        YcsbRecords records = new YcsbRecords(clients, count);
        clients.run(n -> n < count, n -> records.insert());
        return records;
    }

    private RangeResponse readAll() {
        ByteString all = ByteString.copyFrom(new byte[1]);
        return clients.read(
                RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
    }
}
