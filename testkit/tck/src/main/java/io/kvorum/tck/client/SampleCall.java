package io.kvorum.tck.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.answer.PutAnswer;
import java.io.IOException;
import java.util.function.Consumer;

/** The unary call of the tests for which any call will do: a get or a put, whichever the protocol has. */
enum SampleCall {
    GET {
        @Override
        void send(TransportClient client, String value) throws IOException {
            client.get("k");
        }

        @Override
        void onArrival(ScriptedServices services, Consumer<Pending> script) {
            services.onRange(
                    (request, reply) -> script.accept(value -> reply.complete(ScriptedServices.found("k", value))));
        }

        @Override
        void assertResponse(String response, String value) {
            assertThat(response).isEqualTo(value);
        }
    },
    PUT {
        @Override
        void send(TransportClient client, String value) throws IOException {
            client.put("k", value);
        }

        @Override
        void onArrival(ScriptedServices services, Consumer<Pending> script) {
            services.onPut((request, reply) ->
                    script.accept(value -> reply.complete(new PutAnswer(ScriptedServices.HEADER, null))));
        }

        @Override
        void assertResponse(String response, String value) {
            assertThat(response).as("the acknowledgement of the put").isNotNull();
        }
    };

    /** A call that has reached its service. */
    interface Pending {
        /** Sends the response, which contains the value only for a get. */
        void complete(String value);
    }

    void send(TransportClient client) throws IOException {
        send(client, "v");
    }

    /** Only a put carries the value. */
    abstract void send(TransportClient client, String value) throws IOException;

    abstract void onArrival(ScriptedServices services, Consumer<Pending> script);

    /** Checks the response to a call that was completed with this value. */
    abstract void assertResponse(String response, String value);
}
