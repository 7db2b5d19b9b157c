package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.everything;
import static io.kvorum.engine.KeyCalls.putting;
import static io.kvorum.engine.KeyCalls.reading;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A read that comes in chunks, while others write, compact and change rights. */
class StreamedReadsTest {
    private static final int KEYS = 100;

    private final EngineWorld world = EngineWorld.of(3);
    private final KeyCalls keys = new KeyCalls(world, 1);

    private void fill(int valueBytes) {
        for (int i = 0; i < KEYS; i++) {
            keys.put(putting("key " + i, "").setValue(ByteString.copyFrom(new byte[valueBytes])));
        }
    }

    @Test
    void r41_r42_r44_whatIsWrittenMeanwhileDoesNotShow() {
        fill(10);
        RangeResponse atOnce = keys.range(everything().setLimit(70));
        StreamAnswers<RangeStreamAnswer> chunks = begin(1, everything().setLimit(70), 1, EngineWorld.CALLER);
        assertThat(chunks.elements).hasSize(1);
        for (int i = 0; i < KEYS; i += 2) {
            keys.delete("key " + i);
            keys.put("key " + (i + 1), "other");
        }
        chunks.read(Integer.MAX_VALUE);
        world.run(Duration.ofSeconds(1));

        assertThat(chunks.completed).isTrue();
        assertThat(chunks.elements).hasSizeGreaterThan(2);
        assertThat(merged(chunks)).isEqualTo(atOnce);
        assertThat(chunks.elements.subList(0, chunks.elements.size() - 1))
                .extracting(RangeStreamAnswer::range)
                .allMatch(chunk -> chunk.header() == null && chunk.count() == 0 && !chunk.more());
    }

    /** A message may have a mebibyte here; ten keys of the first chunk are more than twice of it. */
    @Test
    void r43_chunksComeToTheSizeOfAMessage() {
        fill(250_000);
        StreamAnswers<RangeStreamAnswer> chunks = begin(1, everything(), Integer.MAX_VALUE, EngineWorld.CALLER);

        assertThat(chunks.completed).isTrue();
        assertThat(merged(chunks).getKvsCount()).isEqualTo(KEYS);
        assertThat(chunks.elements.get(0).range().rows()).hasSizeLessThanOrEqualTo(10);
        for (int i = 1; i < chunks.elements.size() - 1; i++) {
            assertThat(chunks.elements.get(i).encodedSize()).isBetween(1 << 19, 1 << 21);
        }
    }

    @Test
    void r45_aCompactionEndsAStreamThatReadsBelowIt() {
        fill(10);
        StreamAnswers<RangeStreamAnswer> chunks = begin(1, everything(), 2, EngineWorld.CALLER);
        keys.put("key 0", "newer");
        keys.compact(KEYS + 2);
        chunks.read(Integer.MAX_VALUE);
        world.run(Duration.ofSeconds(1));

        assertThat(chunks.elements).hasSize(2);
        assertThat(chunks.failure.code()).contains(ErrorCode.COMPACTED);
    }

    @Test
    void r46_aCountIsOneChunkAndKeysMayComeAlone() {
        fill(10);
        StreamAnswers<RangeStreamAnswer> count =
                begin(1, everything().setCountOnly(true), Integer.MAX_VALUE, EngineWorld.CALLER);
        assertThat(count.elements).hasSize(1);
        assertThat(merged(count)).isEqualTo(keys.range(everything().setCountOnly(true)));

        StreamAnswers<RangeStreamAnswer> names =
                begin(1, everything().setKeysOnly(true), Integer.MAX_VALUE, EngineWorld.CALLER);
        assertThat(merged(names)).isEqualTo(keys.range(everything().setKeysOnly(true)));
        assertThat(merged(names).getKvsList()).allMatch(pair -> pair.getValue().isEmpty());
    }

    @Test
    void r46_r284_aLearnerStreamsNothing() {
        long learner = world.addLearner();
        world.start(learner);
        world.run(Duration.ofSeconds(2));
        assertThat(begin(learner, reading("a").setSerializable(true), 1, EngineWorld.CALLER)
                        .failure
                        .code())
                .contains(ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
    }

    @Test
    void r47_rightsAreLookedAtBeforeTheFirstChunkAndTheirRevisionBehindTheLast() {
        UsersWorld users = new UsersWorld(world);
        users.addUser("u");
        users.addRole("r");
        users.permit("r", Permission.Type.READ, "k", "l");
        users.grantRole("u", "r");
        fill(10);
        users.enable();
        RequestContext user = users.as("u");
        RequestContext root = users.as("root");
        RangeRequest.Builder permitted = reading("k").setRangeEnd(EngineWorld.bytes("l"));

        assertThat(begin(1, everything(), 1, user).failure.code()).contains(ErrorCode.PERMISSION_DENIED);
        assertThat(begin(1, permitted, Integer.MAX_VALUE, user).completed).isTrue();

        StreamAnswers<RangeStreamAnswer> chunks = begin(1, permitted, 1, user);
        world.call(
                users.auth()::roleAdd,
                AuthRoleAddRequest.newBuilder().setName("another").build(),
                root);
        chunks.read(Integer.MAX_VALUE);
        world.run(Duration.ofSeconds(1));
        assertThat(chunks.failure.code()).contains(ErrorCode.AUTH_OLD_REVISION);
        assertThat(chunks.completed).isFalse();
    }

    /** Asks, and takes so many chunks at first. */
    private StreamAnswers<RangeStreamAnswer> begin(
            long member, RangeRequest.Builder request, int room, RequestContext caller) {
        StreamAnswers<RangeStreamAnswer> chunks = new StreamAnswers<>();
        chunks.room = room;
        new KeyCalls(world, member).kv().rangeStream(caller, request.build(), chunks);
        world.run(Duration.ofSeconds(1));
        return chunks;
    }

    private static RangeResponse merged(StreamAnswers<RangeStreamAnswer> chunks) {
        RangeResponse.Builder whole = RangeResponse.newBuilder();
        chunks.elements.stream()
                .map(RangeStreamAnswer::range)
                .map(RangeAnswer::toMessage)
                .forEach(whole::mergeFrom);
        return whole.build();
    }
}
