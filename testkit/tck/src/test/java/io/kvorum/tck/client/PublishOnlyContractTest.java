package io.kvorum.tck.client;

import io.kvorum.api.error.KvorumException;
import java.io.IOException;
import java.net.URI;

/** A protocol like MQTT, which has no get, and closes the connection instead of reporting an error. */
class PublishOnlyContractTest extends InProcessContractTest {
    private record Client(TransportClient connection) implements TransportClient {
        @Override
        public void put(String key, String value) throws IOException {
            connection.put(key, value);
        }

        @Override
        public void get(String key) {
            throw new UnsupportedOperationException("the protocol has no get");
        }

        @Override
        public void watch(String key) throws IOException {
            connection.watch(key);
        }

        @Override
        public String read() throws IOException {
            try {
                return connection.read();
            } catch (KvorumException error) {
                close();
                throw new IOException("the server has closed the connection", error);
            }
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    @Override
    protected boolean hasGet() {
        return false;
    }

    @Override
    protected boolean hasErrorResponses() {
        return false;
    }

    @Override
    protected TransportClient connect(URI url) throws IOException {
        return new Client(super.connect(url));
    }
}
