package io.kvorum.docs.examples;

// region page
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.tck.client.TransportClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A client of the line protocol, used by the contract kit. */
final class LineClient implements TransportClient {
    private final Socket socket;
    private final BufferedReader in;

    LineClient(URI url) throws IOException {
        socket = new Socket(url.getHost(), url.getPort());
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    private void send(String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void put(String key, String value) throws IOException {
        send("put " + key + " " + value);
    }

    @Override
    public void get(String key) throws IOException {
        send("get " + key);
    }

    @Override
    public void watch(String key) throws IOException {
        send("watch " + key);
        read();
    }

    @Override
    public void addWatcher(String key) throws IOException {
        send("watch " + key);
    }

    @Override
    public String read() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new IOException("the server has closed the connection");
        }
        String[] words = line.split(" ", 3);
        if (words[0].equals("error")) {
            throw KvorumException.withText(StatusCode.ofNumber(Integer.parseInt(words[1])), words[2]);
        }
        return words[words.length - 1];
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
