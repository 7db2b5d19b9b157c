package io.kvorum.state.txn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.state.mvcc.StoreFixture;
import io.kvorum.state.mvcc.WriteTransaction;
import io.kvorum.state.mvcc.row.RowMeter;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Which keys an interval holds, and in what order, for keys of any bytes. */
class KeyOrderProperties {
    private static final ByteString ALL_AFTER = ByteString.copyFrom(new byte[1]);

    @Property(tries = 300)
    void r6_keysComeAsUnsignedBytesAndTheShorterOfTwoFirst(@ForAll("manyKeys") Set<ByteString> keys) {
        List<ByteString> ordered = keys.stream()
                .sorted((one, other) -> Arrays.compareUnsigned(one.toByteArray(), other.toByteArray()))
                .toList();
        assertThat(range(holding(keys), ALL_AFTER, ALL_AFTER)).isEqualTo(ordered);
    }

    @Property(tries = 300)
    void r9_anIntervalThatEndsBeforeItsKeyIsEmpty(
            @ForAll("manyKeys") Set<ByteString> keys, @ForAll("key") ByteString key, @ForAll("key") ByteString end) {
        Assume.that(!end.equals(ALL_AFTER) && Arrays.compareUnsigned(end.toByteArray(), key.toByteArray()) <= 0);
        StoreFixture store = holding(keys);
        assertThat(range(store, key, end)).isEmpty();
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end).build();
        Executed<?> deleted =
                new TxnExecutor(store.store(), new HeldLeases(Set.of())).deleteRange(delete, Header.EMPTY);
        assertThat(deleted.failure()).isNull();
        assertThat(deleted.changes()).isNull();
    }

    @Property(tries = 300)
    void r10_whatClientsAskForAsAPrefixIsThePrefix(
            @ForAll("manyKeys") Set<ByteString> keys, @ForAll("key") ByteString prefix) {
        assertThat(range(holding(keys), prefix, endOfPrefix(prefix)))
                .containsExactlyInAnyOrderElementsOf(
                        keys.stream().filter(key -> key.startsWith(prefix)).toList());
    }

    /** As etcd's clients compute it. */
    private static ByteString endOfPrefix(ByteString prefix) {
        byte[] end = prefix.toByteArray();
        for (int i = end.length - 1; i >= 0; i--) {
            if (end[i] != (byte) 0xff) {
                end[i]++;
                return ByteString.copyFrom(end, 0, i + 1);
            }
        }
        return ALL_AFTER;
    }

    private static StoreFixture holding(Set<ByteString> keys) {
        StoreFixture fixture = new StoreFixture(0);
        WriteTransaction transaction = fixture.store().begin();
        keys.forEach(key -> transaction.put(key, ByteString.EMPTY, 0));
        transaction.end();
        fixture.publish();
        return fixture;
    }

    private static List<ByteString> range(StoreFixture fixture, ByteString key, ByteString end) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(key).setRangeEnd(end).build();
        RangeResponse answer = new RangeQuery(fixture.store())
                .range(request, Header.EMPTY, RowMeter.NONE)
                .toMessage();
        assertThat(answer.getCount()).isEqualTo(answer.getKvsCount());
        return answer.getKvsList().stream().map(KeyValue::getKey).toList();
    }

    /** Of few different bytes, so that keys are prefixes of one another. */
    @Provide
    Arbitrary<ByteString> key() {
        return Arbitraries.of((byte) 0, (byte) 1, (byte) 0x7f, (byte) 0x80, (byte) 0xff)
                .array(byte[].class)
                .ofMinSize(1)
                .ofMaxSize(3)
                .map(ByteString::copyFrom);
    }

    @Provide
    Arbitrary<Set<ByteString>> manyKeys() {
        return key().set().ofMinSize(1).ofMaxSize(30);
    }
}
