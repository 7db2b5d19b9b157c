package io.kvorum.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Field;
import com.google.protobuf.Message;
import io.kvorum.api.CallMemory;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.JsonSyntaxException;
import io.kvorum.transport.http.json.MessageReader;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names of fields and enum values that are not spelled as in the {@code .proto} file. */
final class JsonSpellingTest {
    private static <Q extends Message> Q read(String json, Q prototype) {
        return new MessageReader(BytesForm.UTF8)
                .read(new StringReader(json.replace('\'', '"')), prototype, CallMemory.UNBOUNDED);
    }

    private static TxnRequest txn(String json) {
        return read(json, TxnRequest.getDefaultInstance());
    }

    @Test
    void h23_aLeaseGetsItsTtl() {
        assertThat(read("{'ttl':3600,'id':7}", LeaseGrantRequest.getDefaultInstance()))
                .isEqualTo(LeaseGrantRequest.newBuilder().setTTL(3600).setID(7).build());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'Compare':[{'range_end':'b','target':'VALUE','result':'NOT_EQUAL'}]}",
                "{'compare':[{'RangeEnd':'b','target':'value','result':'NotEqual'}]}",
                "{'COMPARE':[{'RANGE_END':'b','Target':'Value','Result':'not_equal'}]}",
                "{'compare':[{'range-end':'b','target':3,'result':'not-equal'}]}",
                "{'compare':[{'range_end':'b','target':'3','result':'3'}]}"
            })
    void h23_h26_aGuardMeansTheSameInEveryCase(String json) {
        assertThat(txn(json)).isEqualTo(txn("{'compare':[{'range_end':'b','target':'VALUE','result':'NOT_EQUAL'}]}"));
    }

    @Test
    void h23_otherNamesAreIgnored() {
        assertThat(txn("{'comment':'x','_compare':[{}],'compares':[{}],'':1}")).isEqualTo(txn("{}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'compare':[{}],'Compare':[]}", "{'Compare':[{}],'COMPARE':null}"})
    void h23_aFieldInTwoSpellingsIsRefused(String json) {
        assertThatThrownBy(() -> txn(json))
                .isInstanceOf(JsonSyntaxException.class)
                .hasMessageContaining("duplicate field");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'NOTEQUALS'", "'!='", "''", "4", "-1", "'4'"})
    void h26_anUnknownComparisonIsRefusedWithTheKnownOnes(String result) {
        assertThatThrownBy(() -> txn("{'compare':[{'result':" + result + "}]}"))
                .isInstanceOf(JsonSyntaxException.class)
                .hasMessageContaining("EQUAL, GREATER, LESS, NOT_EQUAL");
    }

    @Test
    void anUnknownNumberOfAPluginsEnumReachesItsService() {
        assertThat(read("{'kind':99}", Field.getDefaultInstance()).getKindValue())
                .isEqualTo(99);
        assertThatThrownBy(() -> read("{'kind':'TYPE_NEW'}", Field.getDefaultInstance()))
                .isInstanceOf(JsonSyntaxException.class);
    }

    @Test
    void fieldsThatDifferOnlyInCaseNeedTheirExactNames() throws DescriptorValidationException {
        FieldDescriptorProto.Builder field =
                FieldDescriptorProto.newBuilder().setType(FieldDescriptorProto.Type.TYPE_INT32);
        FileDescriptorProto file = FileDescriptorProto.newBuilder()
                .addMessageType(DescriptorProto.newBuilder()
                        .setName("Twins")
                        .addField(field.setName("id").setNumber(1).build())
                        .addField(field.setName("ID").setNumber(2).build()))
                .build();
        Descriptor twins = FileDescriptor.buildFrom(file, new FileDescriptor[0]).findMessageTypeByName("Twins");
        DynamicMessage empty = DynamicMessage.getDefaultInstance(twins);

        assertThat(read("{'ID':2,'id':1}", empty).getAllFields().values()).containsExactly(1, 2);
        assertThatThrownBy(() -> read("{'Id':1}", empty))
                .isInstanceOf(JsonSyntaxException.class)
                .hasMessageContaining("ambiguous");
    }
}
