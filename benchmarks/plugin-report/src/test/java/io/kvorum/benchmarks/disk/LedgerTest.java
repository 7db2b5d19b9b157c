package io.kvorum.benchmarks.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LedgerTest {
    private final Ledger ledger = new Ledger(1);

    @Test
    void aMissingStaleOrChangedValueIsALostPut() throws Violation {
        ledger.acknowledge(write("new"), 3);

        ledger.verify(store(9, row(write("new"), 3)));
        for (RangeResponse wrong :
                List.of(store(9), store(9, row(write("new"), 2)), store(9, row(write("other"), 3)))) {
            assertThatThrownBy(() -> ledger.verify(wrong)).hasMessageContaining("put of key k at revision 3 is lost");
        }
    }

    @Test
    void aKeyThatReturnsOrAnEarlierRevisionIsALostDeletion() throws Violation {
        ledger.acknowledge(write("old"), 2);
        ledger.acknowledge(write(""), 3);

        ledger.verify(store(3));
        for (RangeResponse wrong : List.of(store(1), store(3, row(write("old"), 2)))) {
            assertThatThrownBy(() -> ledger.verify(wrong))
                    .hasMessageContaining("deletion of key k at revision 3 is lost");
        }
    }

    @Test
    void aWriteWithoutAResponseIsCompleteOrAbsent() throws Violation {
        Ledger.Write pending = ledger.next();
        Ledger.Write torn = new Ledger.Write(pending.key(), pending.value().substring(1));

        ledger.verify(store(1));
        ledger.verify(store(2, row(pending, 2)));
        assertThatThrownBy(() -> ledger.verify(store(2, row(torn, 2)))).hasMessageContaining("never written");
    }

    private static Ledger.Write write(String value) {
        return new Ledger.Write("k", ByteString.copyFromUtf8(value));
    }

    private static KeyValue row(Ledger.Write write, long revision) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(write.key()))
                .setValue(write.value())
                .setModRevision(revision)
                .build();
    }

    private static RangeResponse store(long revision, KeyValue... rows) {
        RangeResponse.Builder response = RangeResponse.newBuilder().addAllKvs(List.of(rows));
        response.getHeaderBuilder().setRevision(revision);
        return response.build();
    }
}
