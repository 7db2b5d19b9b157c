package io.kvorum.state.retry;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.kvorum.api.answer.Header;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.state.command.CallAnswer;
import io.kvorum.state.command.Operation;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.txn.TxnExecutor;
import io.kvorum.state.v2.RememberedAnswer;
import java.util.function.Supplier;

/**
 * What a request came to, as bytes that are the same on all members. An answer that shows rows is not kept: the history has
 * them, and notes say where. A header has nothing but its revision; the rest is that of the member that answers.
 *
 * <pre>
 * 1 · {@link CallAnswer}, an answer or a refusal
 * 2 · notes of an {@link Outcome.Unread}
 * 3 · {@link RememberedAnswer}, for the keys of the v2 API
 * </pre>
 *
 * @param header of this member, revision not set
 */
record OutcomeCodec(TxnExecutor transactions, Supplier<Header> header) {
    private static final byte SAID = 1;
    private static final byte NOTED = 2;
    private static final byte ABOUT_V2_KEYS = 3;
    private static final String HEADER = "header";

    /** Whether the outcome can be read again. Logins, users of the v2 API and members among themselves have answers of other kinds. */
    static boolean isReadable(Outcome<?> outcome, Operation<?, ?> operation) {
        return !(outcome instanceof Outcome.Answered<?> answered)
                || answered.answer() instanceof KeyAnswer
                || answered.answer() instanceof Message && operation.answer().isPresent();
    }

    Bytes write(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Unread<?> unread) {
            return prefixed(NOTED, unread.notes());
        }
        if (outcome instanceof Outcome.Refused<?> refused) {
            return prefixed(SAID, CallAnswer.of(refused.reason()));
        }
        Object answer = ((Outcome.Answered<?>) outcome).answer();
        return answer instanceof KeyAnswer aboutKeys
                ? prefixed(ABOUT_V2_KEYS, Bytes.wrap(RememberedAnswer.write(aboutKeys)))
                : prefixed(SAID, CallAnswer.of(withHeader((Message) answer, Header.EMPTY)));
    }

    private static Bytes prefixed(byte kind, Bytes content) {
        byte[] whole = new byte[1 + content.length()];
        whole[0] = kind;
        content.copyTo(whole, 1);
        return Bytes.wrap(whole);
    }

    /**
     * What the first caller got or would have got.
     *
     * @param request as it was sent again
     */
    @SuppressWarnings("unchecked") // what is remembered of a request is of its operation
    <Q extends MessageLite, A> Outcome<A> read(Bytes outcome, Operation<Q, A> operation, Q request) {
        Bytes content = outcome.slice(1, outcome.length() - 1);
        if (outcome.get(0) == NOTED) {
            return (Outcome<A>) transactions.recall(request, content, header.get());
        }
        try {
            if (outcome.get(0) == ABOUT_V2_KEYS) {
                return new Outcome.Answered<>((A) RememberedAnswer.read(content));
            }
            Bytes said = CallAnswer.open(content);
            MessageLite answer = operation.answer().orElseThrow().parseFrom(said.toByteBuffer());
            return new Outcome.Answered<>((A) withHeader((Message) answer, header.get()));
        } catch (KvorumException refusal) {
            return new Outcome.Refused<>(refusal);
        } catch (InvalidProtocolBufferException damaged) {
            throw new StorageCorruptionException("cannot parse the stored response to a retried request", damaged);
        }
    }

    /** The same message with another member's header at the same revision. */
    private static Message withHeader(Message answer, Header header) {
        FieldDescriptor field = answer.getDescriptorForType().findFieldByName(HEADER);
        if (field == null) {
            return answer;
        }
        long revision = ((ResponseHeader) answer.getField(field)).getRevision();
        return answer.toBuilder()
                .setField(field, header.withRevision(revision).toMessage())
                .build();
    }
}
