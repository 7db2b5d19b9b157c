package io.kvorum.examples.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.tck.client.TransportClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;

// region page
/** The contract kit's client. Its keys and values contain no line breaks. */
final class RedisClient implements TransportClient {
    private final Socket socket;
    private final BufferedReader in;

    RedisClient(URI url) throws IOException {
        socket = new Socket(url.getHost(), url.getPort());
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    private void send(String... words) throws IOException {
        StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append("$" + word.length() + "\r\n" + word + "\r\n");
        }
        socket.getOutputStream().write(command.toString().getBytes(ISO_8859_1));
    }

    @Override
    public void put(String key, String value) throws IOException {
        send("SET", key, value);
    }

    @Override
    public void get(String key) throws IOException {
        send("GET", key);
    }

    @Override
    public void watch(String key) throws IOException {
        send("SUBSCRIBE", key);
    }

    @Override
    public void addWatcher(String key) throws IOException {
        watch(key);
    }

    @Override
    public Optional<InputStream> acknowledgements() throws IOException {
        return Optional.of(socket.getInputStream());
    }

    @Override
    public String read() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new IOException("the server has closed the connection");
        }
        return switch (line.charAt(0)) {
            case '-' -> throw KvorumException.withText(StatusCode.UNKNOWN, line.substring("-ERR ".length()));
            case '$' -> line.endsWith("-1") ? "" : in.readLine();
            case '*' -> {
                List<String> push = List.of(read(), read(), read());
                yield push.get(0).equals("message") ? push.get(2) : read();
            }
            default -> line.substring(1);
        };
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
// endregion
