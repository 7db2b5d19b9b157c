package io.kvorum.state.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** United permissions, compared with a look at each key of a small world. */
class KeyRightsProperties {
    private static final String LETTERS = "abc";

    /** All keys of up to three letters, and one behind them all: two intervals that agree on these agree on all. */
    private static final List<ByteString> KEYS = Arbitraries.strings()
            .withChars(LETTERS + "\0")
            .ofMinLength(1)
            .ofMaxLength(4)
            .map(ByteString::copyFromUtf8)
            .exhaustive()
            .map(all -> java.util.stream.StreamSupport.stream(
                            java.util.Spliterators.spliteratorUnknownSize(all.iterator(), 0), false)
                    .toList())
            .orElseThrow();

    @Property(tries = 500)
    void r222_anIntervalIsCoveredIfEachOfItsKeysIsPermitted(
            @ForAll("permissions") List<Permission> permissions, @ForAll("permission") Permission asked) {
        KeyInterval interval = KeyInterval.of(asked.getKey(), asked.getRangeEnd());
        boolean openEnded = interval.to() == null;
        boolean permitted = KEYS.stream()
                .filter(interval::contains)
                .allMatch(key -> permissions.stream()
                        .map(one -> KeyInterval.of(one.getKey(), one.getRangeEnd()))
                        .anyMatch(one -> one.contains(key)));
        boolean endless = permissions.stream()
                .anyMatch(one -> KeyInterval.of(one.getKey(), one.getRangeEnd()).to() == null);

        assertThat(KeyRights.of(permissions, Permission.Type.READ).cover(interval))
                .isEqualTo(permitted && (!openEnded || endless));
    }

    /** A put names a lease with a hundred thousand keys, and everybody waits until they are judged. */
    @Property(tries = 500)
    void r224_keysOfALeaseAreJudgedByAFewOfThem(
            @ForAll("permissions") List<Permission> permissions,
            @ForAll @Size(max = 50) Set<@From("key") ByteString> keys) {
        TreeSet<ByteString> sorted = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        sorted.addAll(keys);
        AtomicInteger looks = new AtomicInteger();
        KeyRights rights = KeyRights.of(permissions, Permission.Type.READ);

        boolean covered = rights.coverEach(from -> {
            looks.incrementAndGet();
            return sorted.ceiling(from);
        });

        assertThat(covered).isEqualTo(keys.stream().allMatch(key -> rights.cover(KeyInterval.single(key))));
        assertThat(looks.get()).isLessThanOrEqualTo(permissions.size() + 1);
    }

    @Provide
    Arbitrary<ByteString> key() {
        return Arbitraries.of(KEYS);
    }

    @Provide
    Arbitrary<List<Permission>> permissions() {
        return permission().list().ofMaxSize(5);
    }

    /** Of READ, for an interval that is not empty. */
    @Provide
    Arbitrary<Permission> permission() {
        Arbitrary<ByteString> keys = Arbitraries.strings()
                .withChars(LETTERS)
                .ofMinLength(1)
                .ofMaxLength(2)
                .map(ByteString::copyFromUtf8);
        Arbitrary<ByteString> ends =
                Arbitraries.oneOf(keys, Arbitraries.of(ByteString.EMPTY, ByteString.copyFrom(new byte[1])));
        return Combinators.combine(keys, ends)
                .as((key, end) ->
                        Permission.newBuilder().setKey(key).setRangeEnd(end).build())
                .filter(one -> !KeyInterval.of(one.getKey(), one.getRangeEnd()).isEmpty());
    }
}
