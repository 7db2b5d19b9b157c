package io.kvorum.state.v2;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2pb.StoredAnswer;
import io.kvorum.spi.Bytes;
import java.util.Arrays;

/** The answer to a change of keys as bytes, for a client that sends the change again. */
public final class RememberedAnswer {
    private RememberedAnswer() {}

    public static byte[] write(KeyAnswer answer) {
        StoredAnswer.Builder message = StoredAnswer.newBuilder();
        if (answer instanceof KeyAnswer.Event event) {
            message.setEvent(new PastEvent(event, false).toMessage());
        } else if (answer instanceof KeyAnswer.Refusal refusal) {
            message.setError(refusal.error().code()).setCause(refusal.cause()).setIndex(refusal.index());
        }
        return message.build().toByteArray();
    }

    /** @throws InvalidProtocolBufferException if these bytes are none that were written here */
    public static KeyAnswer read(Bytes bytes) throws InvalidProtocolBufferException {
        StoredAnswer message = StoredAnswer.parseFrom(bytes.toByteBuffer());
        if (message.hasEvent()) {
            return PastEvent.of(message.getEvent()).event();
        }
        KeyError error = Arrays.stream(KeyError.values())
                .filter(known -> known.code() == message.getError())
                .findFirst()
                .orElseThrow(() -> new InvalidProtocolBufferException("unknown error code " + message.getError()));
        return new KeyAnswer.Refusal(error, message.getCause(), message.getIndex());
    }
}
