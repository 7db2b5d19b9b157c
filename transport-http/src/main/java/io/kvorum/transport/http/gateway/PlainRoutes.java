package io.kvorum.transport.http.gateway;

import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.kvorumpb.RouteRequest;
import io.kvorum.api.kvorumpb.RouteResponse;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.regex.Pattern;

/** Converts between HTTP and the messages of a plug-in's plain route. */
final class PlainRoutes {
    private static final Pattern HEADER_VALUE = Pattern.compile("[!-~][ -~]{0,255}");

    private PlainRoutes() {}

    static RouteRequest request(HttpExchange exchange) {
        return RouteRequest.newBuilder()
                .setMethod(exchange.method())
                .setQuery(exchange.query())
                .setContentType(exchange.headers().get("Content-Type", ""))
                .setBody(UnsafeByteOperations.unsafeWrap(exchange.takeBodyBytes()))
                .build();
    }

    static HttpAnswer response(Object result) {
        if (result instanceof RouteResponse response) {
            int status = response.getStatus() == 0 ? HttpStatus.OK.number() : response.getStatus();
            String type = response.getContentType().isEmpty() ? "text/plain; charset=utf-8" : response.getContentType();
            if (status >= 200 && status <= 599 && HEADER_VALUE.matcher(type).matches()) {
                boolean bodiless = status == 204 || status == HttpStatus.NOT_MODIFIED.number();
                return new HttpAnswer(
                        new HttpStatus(
                                status, HttpResponseStatus.valueOf(status).reasonPhrase()),
                        List.of("Content-Type", type, "X-Content-Type-Options", "nosniff"),
                        bodiless ? new byte[0] : response.getBody().toByteArray());
            }
        }
        return HttpAnswer.error(HttpStatus.INTERNAL, "the plug-in's response has an invalid status or content type");
    }
}
