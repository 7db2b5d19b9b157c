package io.kvorum.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.CallMemory;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.HashResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.JsonSyntaxException;
import io.kvorum.transport.http.json.MessageReader;
import io.kvorum.transport.http.json.MessageWriter;
import io.kvorum.transport.netty.CallAccount;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageJsonTest {
    private final MessageReader reader = new MessageReader(BytesForm.BASE64);

    @Test
    void h22_nothingIsTheEmptyMessageAndTrailingTextIsRefused() {
        assertThat(range("")).isEqualTo(RangeRequest.getDefaultInstance());
        assertThat(range(" \n\t")).isEqualTo(RangeRequest.getDefaultInstance());
        assertThat(range("{\"limit\":1} \r\n").getLimit()).isEqualTo(1);
        for (String rest : List.of(" {\"limit\":2}", "nonsense", ",\"key\":\"Zg==\"}", "}", "]", " 7", " null")) {
            refused("{\"limit\":1}" + rest);
        }
    }

    @Test
    void h23_fieldNamesInBothSpellingsUnknownOnesAndNull() {
        assertThat(range("{\"range_end\":\"Zg==\"}").getRangeEnd().toStringUtf8())
                .isEqualTo("f");
        assertThat(range("{\"rangeEnd\":\"Zg==\",\"keys_only\":true}")
                        .getRangeEnd()
                        .toStringUtf8())
                .isEqualTo("f");
        assertThat(range("{\"what\":{\"a\":[1,{\"b\":null}],\"c\":\"\\u0041\"},\"limit\":3}")
                        .getLimit())
                .isEqualTo(3);
        assertThat(range("{\"limit\":null,\"key\":null}")).isEqualTo(RangeRequest.getDefaultInstance());
    }

    @Test
    void h23_aFieldTwiceOrTwoMembersOfAOneofAreRefused() {
        refused("{\"limit\":1,\"limit\":2}");
        refused("{\"limit\":0,\"limit\":0}");
        refused("{\"range_end\":\"Zg==\",\"rangeEnd\":\"Zg==\"}");
        assertThatThrownBy(() -> read("{\"request_put\":{},\"request_range\":{}}", RequestOp.getDefaultInstance()))
                .isInstanceOf(JsonSyntaxException.class);
        assertThat(read("{\"version\":\"1\",\"value\":null}", Compare.getDefaultInstance())
                        .getVersion())
                .isEqualTo(1);
    }

    @Test
    void h24_numbersAreNumbersOrDecimalStringsInRange() {
        for (String number : List.of("7", "\"7\"", "7.0", "70e-1", "\"0.7e1\"")) {
            assertThat(range("{\"limit\":" + number + "}").getLimit())
                    .as(number)
                    .isEqualTo(7);
        }
        assertThat(range("{\"revision\":\"-9223372036854775808\"}").getRevision())
                .isEqualTo(Long.MIN_VALUE);
        assertThat(read("{\"member_id\":\"18446744073709551615\"}", ResponseHeader.getDefaultInstance())
                        .getMemberId())
                .isEqualTo(-1);
        assertThat(read("{\"hash\":4294967295}", HashResponse.getDefaultInstance())
                        .getHash())
                .isEqualTo(-1);
        for (String wrong : List.of(
                "\" 7\"",
                "\"7 \"",
                "\"\"",
                "7.5",
                "9223372036854775808",
                "1e19",
                "1e999999999999",
                "1e-999999999999",
                "\"0x7\"",
                "true",
                "{}",
                "[7]",
                "07",
                "-",
                "+7")) {
            refused("{\"limit\":" + wrong + "}");
        }
        assertThatThrownBy(() -> read("{\"member_id\":-1}", ResponseHeader.getDefaultInstance()))
                .isInstanceOf(JsonSyntaxException.class);
    }

    /** A reader whose time grows faster than the text would need minutes for these. */
    @Test
    void longTextsAreReadInTimeThatGrowsWithTheirLength() {
        String digits = "9".repeat(5_000_000);
        for (String number : List.of(digits, '"' + digits + '"', "0." + digits, "1e" + digits)) {
            refused("{\"limit\":" + number + "}");
        }
        String sameHash = "\"AaAaAaAaAaAaAaAa\":1,\"BBBBBBBBBBBBBBBB\":1,";
        assertThat(range("{" + sameHash.repeat(100_000) + "\"limit\":1}").getLimit())
                .isEqualTo(1);
        assertThat(range("{\"x\":\"" + "\\u0041".repeat(500_000) + "\",\"limit\":1}")
                        .getLimit())
                .isEqualTo(1);
        refused("{\"x\":" + "[".repeat(3_000_000));
        refused("{\"key\":\"" + "A".repeat(5_000_001) + "\"}");
    }

    @Test
    void messagesThatAreMuchLargerThanTheirTextArePaidFor() {
        CallAccount account = new CallAccount(new MemoryBudget(1 << 20));
        String many = "{\"compare\":[" + "{},".repeat(100_000) + "{}]}";
        assertThatThrownBy(() -> reader.read(new StringReader(many), TxnRequest.getDefaultInstance(), account))
                .hasMessage("etcdserver: too many requests");
    }

    @Test
    void h25_bytesInBothAlphabetsPaddedOrNot() {
        for (String text : List.of("+/8=", "+/8", "-_8=", "-_8")) {
            assertThat(range("{\"key\":\"" + text + "\"}").getKey())
                    .as(text)
                    .isEqualTo(ByteString.copyFrom(new byte[] {(byte) 0xfb, (byte) 0xff}));
        }
        assertThat(range("{\"key\":\"Zm9v\\n\"}").getKey().toStringUtf8())
                .as("lines that were broken")
                .isEqualTo("foo");
        for (String wrong : List.of("\"not base64!\"", "\"+_8=\"", "\"A\"", "\"Zm8=\\n\"", "7", "[]")) {
            refused("{\"key\":" + wrong + "}");
        }
    }

    @Test
    void h26_enumsByNameOrNumberAndUnknownOnesAreRefused() {
        assertThat(range("{\"sort_order\":\"DESCEND\"}").getSortOrder()).isEqualTo(RangeRequest.SortOrder.DESCEND);
        assertThat(range("{\"sort_order\":2}").getSortOrder()).isEqualTo(RangeRequest.SortOrder.DESCEND);
        refused("{\"sort_order\":9}");
        refused("{\"sort_order\":\"SIDEWAYS\"}");
        refused("{\"sort_order\":\"9\"}");
        assertThatThrownBy(() -> read("{\"alarm\":99,\"action\":\"ACTIVATE\"}", AlarmRequest.getDefaultInstance()))
                .isInstanceOf(JsonSyntaxException.class);
        refused("{\"sort_order\":true}");
        refused("{\"sort_order\":2147483648}");
        refused("{\"sort_order\":1.5}");
    }

    @Test
    void h27_booleansAreTrueOrFalseOnly() {
        assertThat(range("{\"keys_only\":true,\"count_only\":false}").getKeysOnly())
                .isTrue();
        refused("{\"keys_only\":\"true\"}");
        refused("{\"keys_only\":1}");
        refused("{\"keys_only\":tru}");
    }

    @Test
    void h28_whatIsNoJsonIsRefused() {
        for (String wrong : List.of(
                "{bad",
                "{\"limit\":1",
                "{'limit':1}",
                "{limit:1}",
                "{\"limit\":1,}",
                "[]",
                "null",
                "7",
                "{\"limit\" 1}",
                "{\"a\":\"\n\"}",
                "{\"a\":\"\\x\"}",
                "{\"a\":\"\\u12g4\"}",
                "{\"a\":\"open",
                "{\"a\":01}",
                "{\"a\":" + "[".repeat(200) + "]".repeat(200) + "}")) {
            refused(wrong);
        }
        String deep = "{\"success\":[{\"request_txn\":".repeat(60) + "{}" + "}]}".repeat(60);
        assertThatThrownBy(() -> read(deep, TxnRequest.getDefaultInstance())).isInstanceOf(JsonSyntaxException.class);
    }

    @Test
    void h28_halfACharacterIsNoName() {
        AuthUserAddRequest whole = read("{\"name\":\"\\ud83d\\ude00\"}", AuthUserAddRequest.getDefaultInstance());
        assertThat(whole.getName()).isEqualTo("\ud83d\ude00");
        for (String half : List.of("\\ud83d", "\\ude00", "a\\ud83db")) {
            assertThatThrownBy(() -> read("{\"name\":\"" + half + "\"}", AuthUserAddRequest.getDefaultInstance()))
                    .as(half)
                    .isInstanceOf(JsonSyntaxException.class);
        }
    }

    @Test
    void h47_aTransactionIsReadWhole() {
        TxnRequest txn = read("""
                {"compare":[{"key":"Zg==","target":"VALUE","value":"Zw==","result":"NOT_EQUAL"}],
                 "success":[{"request_put":{"key":"Zg==","lease":"-5"}},{"requestRange":{"key":"Zg=="}}],
                 "failure":[]}""", TxnRequest.getDefaultInstance());
        assertThat(txn.getCompare(0).getTarget()).isEqualTo(Compare.CompareTarget.VALUE);
        assertThat(txn.getCompare(0).getValue().toStringUtf8()).isEqualTo("g");
        assertThat(txn.getSuccess(0).getRequestPut())
                .isEqualTo(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("f"))
                        .setLease(-5)
                        .build());
        assertThat(txn.getSuccessCount()).isEqualTo(2);
    }

    @Test
    void s103_h41_to_h45_answersInTheContractsShape() {
        written(
                "{\"cluster_id\":\"12101053776118486841\",\"revision\":\"2\",\"raft_term\":\"2\"}",
                ResponseHeader.newBuilder()
                        .setClusterId(Long.parseUnsignedLong("12101053776118486841"))
                        .setRevision(2)
                        .setRaftTerm(2)
                        .build());
        written(
                "{\"hash\":4031968155}",
                HashResponse.newBuilder().setHash((int) 4031968155L).build());
        written(
                "{\"TTL\":\"10\",\"ID\":\"-1\"}",
                LeaseGrantRequest.newBuilder().setTTL(10).setID(-1).build());
        written(
                "{\"key\":\"+/8=\"}",
                KeyValue.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[] {-5, -1}))
                        .build());
        written(
                "{\"sort_order\":9}",
                RangeRequest.newBuilder().setSortOrderValue(9).build());
        written(
                "{\"sort_order\":\"ASCEND\"}",
                RangeRequest.newBuilder().setSortOrderValue(1).build());
        written(
                "{\"watch_id\":\"-1\",\"canceled\":true,\"cancel_reason\":\"a \\\"b\\\" \\\\ \\n\\u0001é\"}",
                WatchResponse.newBuilder()
                        .setWatchId(-1)
                        .setCanceled(true)
                        .setCancelReason("a \"b\" \\ \n\u0001é")
                        .build());
    }

    @Test
    void h43_aSubMessageThatIsSetButEmptyIsShown() {
        TxnResponse nested = TxnResponse.newBuilder()
                .addResponses(ResponseOp.newBuilder()
                        .setResponseTxn(TxnResponse.newBuilder().setHeader(ResponseHeader.getDefaultInstance())))
                .build();
        written("{\"responses\":[{\"response_txn\":{\"header\":{}}}]}", nested);
        written(
                "{\"events\":[{\"kv\":{\"key\":\"YQ==\"}},{\"type\":\"DELETE\",\"kv\":{}}]}",
                WatchResponse.newBuilder()
                        .addEvents(
                                Event.newBuilder().setKv(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("a"))))
                        .addEvents(Event.newBuilder()
                                .setType(Event.EventType.DELETE)
                                .setKv(KeyValue.getDefaultInstance()))
                        .build());
    }

    @Test
    void peopleMayReadAndWriteBytesAsText() {
        assertThat(BytesForm.of("application/json; bytes=utf8")).isEqualTo(BytesForm.UTF8);
        assertThat(BytesForm.of("text/html, application/json;bytes=UTF8")).isEqualTo(BytesForm.UTF8);
        assertThat(BytesForm.of("application/json")).isEqualTo(BytesForm.BASE64);
        assertThat(BytesForm.of(null)).isEqualTo(BytesForm.BASE64);

        // Long enough for several parts, none of which may end inside of a character.
        String longText = "x" + "č𝄞\"\n\0".repeat(5_000);
        for (ByteString value : List.of(
                ByteString.EMPTY,
                ByteString.copyFromUtf8("{\"base64\":\"YQ==\"}"),
                ByteString.copyFromUtf8(longText),
                ByteString.copyFrom(new byte[] {'a', (byte) 0xff}))) {
            KeyValue row = KeyValue.newBuilder().setValue(value).build();
            assertThat(readText(write(row, BytesForm.UTF8), KeyValue.getDefaultInstance()))
                    .isEqualTo(row);
        }
        KeyValue row = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("/config/ž"))
                .setValue(ByteString.copyFrom(new byte[] {(byte) 0xff}))
                .build();
        assertThat(write(row, BytesForm.UTF8)).isEqualTo("{\"key\":\"/config/ž\",\"value\":{\"base64\":\"/w==\"}}");
    }

    @Test
    void whatIsNoTextAndNoBase64IsRefusedThereToo() {
        for (String value : List.of(
                "7",
                "[]",
                "{}",
                "\"\\ud800\"",
                "{\"base64\":\"?\"}",
                "{\"text\":\"a\"}",
                "{\"base64\":\"\",\"a\":1}")) {
            assertThatThrownBy(() -> readText("{\"value\":" + value + "}", KeyValue.getDefaultInstance()))
                    .as(value)
                    .isInstanceOf(JsonSyntaxException.class);
        }
    }

    private static <Q extends Message> Q readText(String json, Q prototype) {
        return new MessageReader(BytesForm.UTF8).read(new StringReader(json), prototype, CallMemory.UNBOUNDED);
    }

    private <Q extends Message> Q read(String json, Q prototype) {
        return reader.read(new StringReader(json), prototype, CallMemory.UNBOUNDED);
    }

    private RangeRequest range(String json) {
        return read(json, RangeRequest.getDefaultInstance());
    }

    private void refused(String json) {
        assertThatThrownBy(() -> range(json)).as(json).isInstanceOf(JsonSyntaxException.class);
    }

    private static void written(String json, Message message) {
        assertThat(write(message, BytesForm.BASE64)).isEqualTo(json);
    }

    private static String write(Message message, BytesForm form) {
        ByteBuf out = Unpooled.buffer();
        assertThat(new MessageWriter(message, form).writeTo(out, Integer.MAX_VALUE))
                .isFalse();
        return out.toString(StandardCharsets.UTF_8);
    }
}
