package io.kvorum.transport.http.v2.key;

import com.fasterxml.jackson.core.JsonGenerator;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.NodeStatistics;
import io.kvorum.api.v2pb.Action;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.v2.document.ClusterHeader;
import io.kvorum.transport.http.v2.document.FailedCalls;
import io.kvorum.transport.http.v2.document.JsonText;
import java.util.List;

/** Status, headers and errors of answers about keys (V58-V63, V115-V117). */
record KeyAnswers(NodeStatistics node) {
    /** The head of an answer that goes well. */
    HttpAnswer head(HttpStatus status, long index) {
        return new HttpAnswer(
                status,
                List.of(
                        "Content-Type",
                        "application/json",
                        ClusterHeader.NAME,
                        ClusterHeader.value(node),
                        "X-Etcd-Index",
                        Long.toString(index),
                        "X-Raft-Index",
                        Long.toString(node.commitIndex()),
                        "X-Raft-Term",
                        Long.toString(node.term())),
                new byte[0]);
    }

    static HttpStatus status(KeyAnswer.Event event) {
        boolean created = event.action() == Action.CREATE || event.action() == Action.SET && event.previous() == null;
        return created ? HttpStatus.CREATED : HttpStatus.OK;
    }

    HttpAnswer error(KeyAnswer.Refusal refusal) {
        return error(refusal.error(), refusal.cause(), refusal.index());
    }

    /** The cluster has not answered (V142), or not taken the request. */
    HttpAnswer error(KvorumException failure) {
        if (failure.status() == StatusCode.INVALID_ARGUMENT) {
            return error(KeyError.INVALID_FIELD, failure.text(), 0);
        }
        if (FailedCalls.isDenied(failure)) {
            return error(KeyError.UNAUTHORIZED, failure.text(), 0);
        }
        // v3 words it otherwise when there was nobody to ask.
        String cause = failure.is(ErrorCode.CONTEXT_DEADLINE_EXCEEDED) ? ErrorCode.TIMEOUT.text() : failure.text();
        return error(KeyError.RAFT_INTERNAL, cause, 0);
    }

    HttpAnswer error(KeyError error, String cause, long index) {
        String body = JsonText.of(json -> write(json, error, cause, index)) + "\n";
        return HttpAnswer.json(status(error), body)
                .with(ClusterHeader.NAME, ClusterHeader.value(node), "X-Etcd-Index", Long.toString(index));
    }

    private static void write(JsonGenerator json, KeyError error, String cause, long index) throws java.io.IOException {
        json.writeStartObject();
        json.writeNumberField("errorCode", error.code());
        json.writeStringField("message", error.message());
        if (!cause.isEmpty()) {
            json.writeStringField("cause", cause);
        }
        json.writeNumberField("index", index);
        json.writeEndObject();
    }

    private static HttpStatus status(KeyError error) {
        return switch (error) {
            case KEY_NOT_FOUND -> HttpStatus.NOT_FOUND;
            case COMPARE_FAILED, KEY_EXISTS -> HttpStatus.PRECONDITION_FAILED;
            case NOT_A_FILE, DIRECTORY_NOT_EMPTY -> HttpStatus.FORBIDDEN;
            case UNAUTHORIZED -> HttpStatus.UNAUTHORIZED;
            case RAFT_INTERNAL -> HttpStatus.INTERNAL;
            default -> HttpStatus.BAD_REQUEST;
        };
    }
}
