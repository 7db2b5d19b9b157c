package io.kvorum.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.kvorum.spi.config.Config;
import io.kvorum.transport.http.exchange.HttpSettings;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON of a plug-in's messages, through a service that returns its requests. Single quotes stand for double ones. */
@Tag("slow")
final class WellKnownTypesTest {
    private static final EchoService SERVICE = new EchoService();
    private static TestNode node;

    @BeforeAll
    static void serve() {
        node = new TestNode(Config.defaults(HttpSettings.KEYS), "http");
        node.transports.forEach(transport -> transport.serve(SERVICE.services(node.health)));
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'struct':{'a':1.5,'b':[true,null,'<é>',{}],'fields':{'c':[]}}}",
                "{'struct':{}}",
                "{'value':null}",
                "{'value':{'string_value':'x'}}",
                "{'values':[null,1.0,'a']}",
                "{'list':[1.0,[]]}",
                "{'time':'2027-01-01T10:00:00.021Z','span':'-1.500s','mask':'a.fooBar,b'}",
                "{'big':'18446744073709551615','flag':false,'data':'/w==','ratio':3.4028235E38}",
                "{'by_name':{'a':'1s','b':'0s'}}",
                "{'nothing':null}",
                "{'empty':{}}",
                "{'any':{}}",
                "{'any':{'@type':'x/trial.All'}}",
                "{'any':{'@type':'x/trial.All.Inner','big_number':'9007199254740993'}}",
                "{'any':{'@type':'x/trial.All','any':{'@type':'x/google.protobuf.Duration','value':'3s'}}}",
                "{'any':{'@type':'x/google.protobuf.Struct','value':{'@type':'no'}}}",
                "{'any':{'@type':'x/google.protobuf.Any','value':{'@type':'x/google.protobuf.Empty'}}}"
            })
    void standardJsonMeansWhatItMeansToProtobufAndIsReturnedUnchanged(String json) throws Exception {
        assertThat(echo("unary", json)).isEqualTo(json);

        Message.Builder expected = DynamicMessage.newBuilder(SERVICE.all);
        JsonFormat.parser()
                .usingTypeRegistry(TypeRegistry.newBuilder().add(SERVICE.all).build())
                .merge(json.replace('\'', '"'), expected);
        assertThat(SERVICE.lastRequest.toByteString())
                .isEqualTo(expected.build().toByteString());

        String line = "{'result':" + json + "}\n";
        assertThat(echo("down", json)).isEqualTo(line);
        assertThat(echo("both", json + json)).isEqualTo(line + line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'time':'2027-01-01T01:00:00+01:00'}                         | {'time':'2027-01-01T00:00:00Z'}
            {'any':{'bigNumber':9007199254740993,'@type':'x/trial.All.Inner'}} | {'any':{'@type':'x/trial.All.Inner','big_number':'9007199254740993'}}
            {'struct':null,'values':null,'big':null,'other':1}           | {}
            {'values':[]}                                                | {}
            {'time':{'seconds':'60'},'span':{'nanos':1000000}}           | {'time':'1970-01-01T00:01:00Z','span':'0.001s'}
            {'mask':{'paths':['foo_bar']},'big':{'value':5},'flag':{}}   | {'mask':'fooBar','big':'5','flag':false}
            {'list':{'values':[{'string_value':'x'}]},'value':{'a':null}} | {'value':{'a':null},'list':['x']}
            {'nothing':'NULL_VALUE'}                                     | {'nothing':null}
            {'any':{'type_url':'x/trial.All.Inner','value':'CAc='}}      | {'any':{'@type':'x/trial.All.Inner','big_number':'7'}}
            {'any':{'type_url':'x/unknown.Type','value':'CAc='}}         | {'any':{'type_url':'x/unknown.Type','value':'CAc='}}
            {'any':{'type_url':'x/trial.All','value':'/w=='}}            | {'any':{'type_url':'x/trial.All','value':'/w=='}}
            {'time':{'nanos':-1}}                                        | {'time':{'nanos':-1}}
            {'list':{'values':[{'number_value':'NaN'},{}]}}              | {'list':['NaN',null]}
            """)
    void otherSpellingsAndTheShapeOfTheFieldsAreAccepted(String request, String response) throws Exception {
        assertThat(echo("unary", request)).isEqualTo(response);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'time':'2027-02-30T00:00:00Z'}                   | invalid google.protobuf.Timestamp
            {'span':'5'}                                      | invalid google.protobuf.Duration
            {'span':['5s']}                                   | expected a string
            {'struct':[]}                                     | invalid google.protobuf.Struct
            {'list':1}                                        | expected [
            {'value':1e999}                                   | allowed range
            {'value':'\\ud800'}                               | unpaired surrogate
            {'value':[1                                       | end-of-input
            {'big':-1}                                        | out of range
            {'nothing':null,'empty':{}}                       | already set
            {'any':{'a':1}}                                   | needs the member
            {'any':{'@type':'x/unknown.Type'}}                | unknown type
            {'any':{'@type':'x/google.protobuf.Duration'}}    | needs the member
            """)
    void malformedValuesAreRefused(String request, String reason) throws Exception {
        assertRefused(request, 400, reason);
    }

    @Test
    void whatIsAcceptedIsShallowEnoughForProtobufsParser() throws Exception {
        echo("unary", "{'struct':" + "{'a':".repeat(32) + "1" + "}".repeat(33));
        assertThat(DynamicMessage.parseFrom(SERVICE.all, SERVICE.lastRequest.toByteString())
                        .toByteString())
                .isEqualTo(SERVICE.lastRequest.toByteString());

        assertRefused("{'struct':" + "{'a':".repeat(34) + "1" + "}".repeat(35), 400, "nested too deeply");
        assertRefused("{'value':" + "[".repeat(100_000), 400, "nested too deeply");
        assertRefused("{" + "'any':{'@type':'x/trial.All',".repeat(10) + "'a':1" + "}".repeat(11), 400, "too deeply");
    }

    @Test
    void syntaxErrorsDoNotNameTheParsersOptions() throws Exception {
        for (String request : List.of("{", "{\"value\":NaN}", "{\"value\":[1}")) {
            HttpResponse<String> response = node.post("/v3/trial/unary", request);
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).doesNotContain("Feature");
        }
    }

    @Test
    void valuesCountAgainstTheMemoryForClients() throws Exception {
        assertRefused("{'list':[" + "0,".repeat(500_000) + "0]}", 429, "too many requests");
    }

    @Test
    void aStreamDoesNotKeepTheMemoryOfEarlierRequests() throws Exception {
        String request = "{'list':[" + "true,".repeat(5_000) + "true]}";

        assertThat(echo("both", request.repeat(20))).isEqualTo(("{'result':" + request + "}\n").repeat(20));
    }

    @Test
    void aDeeplyNestedAnyIsWritten() throws Exception {
        Any nested = Any.getDefaultInstance();
        for (int i = 0; i < 5_000; i++) {
            nested = Any.pack(nested, "x");
        }
        ByteString bytes = nested.getValue();
        String base64 = Base64.getEncoder().encodeToString(bytes.toByteArray());

        assertThat(echo("unary", "{'any':{'type_url':'x/google.protobuf.Any','value':'" + base64 + "'}}"))
                .isEqualTo("{'any':" + "{'@type':'x/google.protobuf.Any','value':".repeat(5_000) + "{}"
                        + "}".repeat(5_001));
    }

    @Test
    void aRequestMayItselfBeOfAWellKnownType() throws Exception {
        List<String> values = List.of("'a }'", "[1.0,{'b':']'}]", "2.5", "null", "{}", "true");

        assertThat(echo("values", String.join("\n", values)))
                .isEqualTo(values.stream().map("{'result':%s}\n"::formatted).collect(Collectors.joining()));
    }

    @Test
    void bytesMayBeText() throws Exception {
        String[] text = {"Accept", "application/json; bytes=utf8"};

        assertThat(echo("unary", "{'data':'é'}", text)).isEqualTo("{'data':'é'}");
        assertThat(echo("unary", "{'data':{'value':'é'}}", text)).isEqualTo("{'data':'é'}");
        assertThat(echo("unary", "{'data':{'base64':'/w=='}}", text)).isEqualTo("{'data':{'base64':'/w=='}}");
    }

    @Test
    void openApiDescribesTheStandardForms() throws Exception {
        String document =
                node.get("/v3/openapi.json").body().replaceAll("\\s", "").replace('"', '\'');

        assertThat(document)
                .contains(
                        "'google.protobuf.Timestamp':{'type':'string','format':'date-time'}",
                        "'google.protobuf.Duration':{'type':'string','pattern':",
                        "'google.protobuf.FieldMask':{'type':'string'}",
                        "'google.protobuf.Struct':{'type':'object'}",
                        "'google.protobuf.ListValue':{'type':'array','items':{}}",
                        "'google.protobuf.Value':{}",
                        "'google.protobuf.BoolValue':{'type':'boolean'}",
                        "'google.protobuf.Any':{'type':'object','properties':{'@type':{'type':'string'}}",
                        "'nothing':{'type':'null'}")
                .doesNotContain("FieldsEntry");
    }

    private static void assertRefused(String request, int status, String reason) throws Exception {
        HttpResponse<String> response = node.post("/v3/trial/unary", request.replace('\'', '"'));
        assertThat(response.body()).contains(reason);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    private static String echo(String method, String request, String... headers) throws Exception {
        HttpResponse<String> response = node.post("/v3/trial/" + method, request.replace('\'', '"'), headers);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().replace('"', '\'');
    }
}
