package io.kvorum.state.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.NewerDataException;
import io.kvorum.state.access.Caller;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class CommandTest {
    private static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setValue(ByteString.copyFromUtf8("value"))
            .build();

    @Property(tries = 200)
    void whatWasEncodedIsDecoded(
            @ForAll @IntRange(min = 1, max = Operation.CODE_MAX) int code,
            @ForAll long requestId,
            @ForAll long origin,
            @ForAll long wallMilliseconds,
            @ForAll long decidedTerm,
            @ForAll @StringLength(max = Command.RETRY_ID_BYTES_MAX) @AlphaChars String retryId)
            throws InvalidProtocolBufferException {
        Operation<PutRequest, ?> operation = new Operation<>(code, "any", PutRequest.parser());
        Bytes encoded = Command.encode(
                Caller.ANONYMOUS, operation, requestId, origin, wallMilliseconds, decidedTerm, retryId, PUT);

        Command decoded = Command.decode(encoded);

        assertThat(decoded.operation()).isEqualTo(code);
        assertThat(decoded.requestId()).isEqualTo(requestId);
        assertThat(decoded.origin()).isEqualTo(origin);
        assertThat(decoded.wallMilliseconds()).isEqualTo(wallMilliseconds);
        assertThat(decoded.decidedTerm()).isEqualTo(decidedTerm);
        assertThat(decoded.retryId()).isEqualTo(retryId);
        assertThat(decoded.caller()).isEqualTo(Caller.ANONYMOUS);
        assertThat(PutRequest.parseFrom(decoded.request())).isEqualTo(PUT);
        assertThat(encoded.length()).isLessThanOrEqualTo(PUT.getSerializedSize() + Command.overheadBytes(0));
    }

    @Test
    void aCommandInTheMidstOfAnArrayIsDecodedFromThere() {
        Bytes encoded = Command.encode(Caller.ANONYMOUS, Operations.PUT, 1, 2, 3, 4, PUT);
        byte[] larger = new byte[encoded.length() + 10];
        encoded.copyTo(larger, 5);

        assertThat(Command.decode(Bytes.wrap(larger, 5, encoded.length()))).isEqualTo(Command.decode(encoded));
    }

    @Test
    void anOutsideCallerUsesFormat2AndKeepsItsRoles() {
        Caller caller = new Caller("t:a", 5, List.of("r", "w"));
        Bytes encoded = Command.encode(caller, Operations.PUT, 1, 2, 3, 4, PutRequest.getDefaultInstance());

        assertThat(HexFormat.of().formatHex(encoded.toByteArray()))
                .isEqualTo("0201" + "0100000000000000" + "0200000000000000" + "0300000000000000" + "040500" + "03743a61"
                        + "0201720177");
        assertThat(Command.decode(encoded).caller()).isEqualTo(caller);
        assertThat(Command.decode(encoded.slice(0, encoded.length() - 1))).isNull();
    }

    @Test
    void aFormOfANewerReleaseIsRefusedByName() {
        byte[] newer = Command.encode(Caller.ANONYMOUS, Operations.PUT, 1, 2, 3, 4, PUT)
                .toByteArray();
        newer[0] = 3;

        assertThatThrownBy(() -> Command.decode(Bytes.wrap(newer)))
                .isInstanceOf(NewerDataException.class)
                .hasMessageContaining("format 3");
    }
}
