package io.kvorum.state.txn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.state.mvcc.StoreFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeStreamTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    @Test
    void r40_withoutAnOrderEachChunkIsSortedByItsTargetAndTheChunksFollowByKey() {
        StoreFixture fixture = new StoreFixture(0);
        for (char key = 'z'; key >= 'a'; key--) {
            fixture.put(String.valueOf(key), String.valueOf((char) ('a' + 'z' - key)));
        }
        for (boolean keysOnly : new boolean[] {false, true}) {
            for (SortTarget target : List.of(SortTarget.VALUE, SortTarget.CREATE, SortTarget.MOD)) {
                RangeRequest request = RangeRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .setSortTarget(target)
                        .setKeysOnly(keysOnly)
                        .build();
                RangeStream stream = new RangeStream(fixture.store(), request, Header.EMPTY, 1 << 20);

                // Ten keys come first, and the rest fits into the next twenty.
                assertThat(keys(stream.next().toMessage().getKvsList())).isEqualTo("jihgfedcba");
                List<KeyValue> rest = stream.next().toMessage().getKvsList();
                assertThat(keys(rest)).isEqualTo("zyxwvutsrqponmlk");
                assertThat(rest).allMatch(pair -> pair.getValue().isEmpty() == keysOnly);
                assertThat(stream.isFinished()).isTrue();
            }
        }
    }

    private static String keys(List<KeyValue> pairs) {
        StringBuilder keys = new StringBuilder();
        pairs.forEach(pair -> keys.append(pair.getKey().toStringUtf8()));
        return keys.toString();
    }
}
