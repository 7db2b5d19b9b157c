package io.kvorum.benchmarks.interfaces;

import com.google.common.base.Preconditions;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.kvorum.api.rpc.Rpc;
import java.io.IOException;

/** RPCs through the JSON gateway. */
record JsonWire(Http http) implements Wire {
    @Override
    public boolean serves(Rpc<?, ?, ?> rpc) {
        return !rpc.paths().isEmpty();
    }

    @Override
    public Exchange encode(Rpc<?, ?, ?> rpc, Message request, String token) throws IOException {
        String body = JsonFormat.printer().omittingInsignificantWhitespace().print(request);
        Http.Request post = new Http.Request("POST", "/v3/" + rpc.paths().get(0), "application/json", body, token);
        boolean stream = rpc.method().isServerStreaming();
        return isLast -> http.send(post, line -> {
            Preconditions.checkState(!line.startsWith("{\"error\""), "%s failed: %s", post.path(), line);
            return isLast.test(message ->
                    JsonFormat.parser().ignoringUnknownFields().merge(stream ? result(line) : line, message));
        });
    }

    private static String result(String line) {
        return JsonParser.parseString(line).getAsJsonObject().get("result").toString();
    }
}
