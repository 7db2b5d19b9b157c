package io.kvorum.transport.http.gateway;

import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpOutput;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.exchange.PartedAnswer;
import io.kvorum.transport.http.json.AnyTypes;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.MessageWriter;
import io.netty.channel.EventLoop;
import java.util.List;

/** A message or an answer as JSON. */
final class JsonAnswer {
    private JsonAnswer() {}

    static List<String> headers(BytesForm form) {
        return List.of("Content-Type", form.contentType(), "Grpc-Metadata-Content-Type", "application/grpc");
    }

    /**
     * Sends it. Event loop only.
     *
     * @param value what {@link MessageWriter} writes
     */
    static void send(Object value, BytesForm form, AnyTypes types, HttpOutput out, EventLoop home) {
        HttpAnswer head = new HttpAnswer(HttpStatus.OK, headers(form), new byte[0]);
        PartedAnswer.send(head, new MessageWriter(value, form, types)::writeTo, out, home);
    }
}
