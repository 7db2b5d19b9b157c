package io.kvorum.client.http2;

import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/** A server that speaks gRPC by hand, so that it can fail at each moment as real ones do. */
public final class FakeMember implements AutoCloseable {
    public static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(7).build();

    /** What a method does with each request. */
    public interface Method {
        void answer(Call call) throws IOException;
    }

    public final List<Call> calls = new CopyOnWriteArrayList<>();

    /** Runs when a call begins, before the member sends any frame for it. */
    public volatile Runnable onHeaders = () -> {};

    /** Answers the watch by which a client with several endpoints asks for the cluster ID. {@link #calls} omits it. */
    public volatile Method identification = inCluster(0);

    private final Map<String, Method> methods = new ConcurrentHashMap<>();
    private final ServerSocket server;
    private final ConcurrentLinkedQueue<Socket> sockets = new ConcurrentLinkedQueue<>();

    public FakeMember() throws IOException {
        this(ServerSocketFactory.getDefault());
    }

    public FakeMember(ServerSocketFactory factory) throws IOException {
        server = factory.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(this::accept, "fake member");
        thread.setDaemon(true);
        thread.start();
    }

    public static Method inCluster(long id) {
        return call -> call.send(WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setClusterId(id))
                .setCreated(true)
                .setCanceled(true)
                .build());
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    public FakeMember on(String name, Method method) {
        methods.put(name, method);
        return this;
    }

    /** Answers in a fixed way. */
    public FakeMember on(String name, MessageLite answer) {
        return on(name, call -> call.complete(answer));
    }

    /** How often a method was called. */
    public long count(String name) {
        return calls.stream().filter(call -> call.name.equals(name)).count();
    }

    /** How many clients have connected and were not cut off. */
    public int connections() {
        return sockets.size();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                sockets.add(socket);
                socket.setTcpNoDelay(true);
                if (server.isClosed()) {
                    cut(); // it was let in while the port was closed
                    return;
                }
                Thread thread = new Thread(() -> serve(socket), "fake member's connection");
                thread.setDaemon(true);
                thread.start();
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            new Connection(socket).run();
        } catch (IOException lost) {
            // The client has gone, or the script has cut the connection.
        }
    }

    /** Cuts all connections; new ones are served. */
    public void cut() throws IOException {
        for (Socket socket = sockets.poll(); socket != null; socket = sockets.poll()) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }

    private final class Connection {
        private final Socket socket;
        private final DataInputStream in;
        private final DataOutputStream out;
        private final Map<Integer, Call> open = new HashMap<>();

        Connection(Socket socket) throws IOException {
            this.socket = socket;
            in = new DataInputStream(socket.getInputStream());
            out = new DataOutputStream(socket.getOutputStream());
        }

        void run() throws IOException {
            in.readNBytes(24);
            frame(Frames.SETTINGS, 0, 0, new byte[0]);
            while (true) {
                step();
            }
        }

        /** Reads one frame. */
        void step() throws IOException {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            int type = in.readUnsignedByte();
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            byte[] payload = in.readNBytes(length);
            if (type == Frames.HEADERS) {
                open.put(stream, new Call(this, stream, HeaderBlock.read(payload)));
                onHeaders.run();
            } else if (type == Frames.DATA) {
                frame(Frames.WINDOW_UPDATE, 0, 0, Frames.bytes(Math.max(1, length)));
                frame(Frames.WINDOW_UPDATE, 0, stream, Frames.bytes(Math.max(1, length)));
                Objects.requireNonNull(open.get(stream)).data(payload);
            } else if (type == Frames.WINDOW_UPDATE && stream != 0 && open.containsKey(stream)) {
                open.get(stream).opened(Frames.number(payload, 0));
            } else if (type == Frames.RESET) {
                Objects.requireNonNull(open.get(stream)).reset.complete(Frames.number(payload, 0));
            } else if (type == Frames.PING && (flags & Frames.ACK) == 0) {
                frame(Frames.PING, Frames.ACK, 0, payload);
            }
        }

        synchronized void frame(int type, int flags, int stream, byte[] payload) throws IOException {
            out.writeByte(payload.length >> 16);
            out.writeShort(payload.length);
            out.writeByte(type);
            out.writeByte(flags);
            out.writeInt(stream);
            out.write(payload);
        }
    }

    /** A call with the requests that have come. */
    public final class Call {
        public final String name;
        public final Map<String, String> headers;

        /** Completes with the error code of the client's RST_STREAM. */
        public final CompletableFuture<Integer> reset = new CompletableFuture<>();

        private final Connection connection;
        private final int stream;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private boolean begun;
        private long window = Http2Stream.WINDOW;

        private Call(Connection connection, int stream, Map<String, String> headers) {
            this.connection = connection;
            this.stream = stream;
            this.headers = headers;
            String path = headers.getOrDefault(":path", "");
            this.name = path.substring(path.lastIndexOf('/') + 1);
        }

        /** The latest request. */
        public byte[] request = {};

        /** Which of its connection's calls it is, as HTTP/2 counts them. */
        public int number() {
            return stream;
        }

        private void data(byte[] payload) throws IOException {
            received.writeBytes(payload);
            byte[] all = received.toByteArray();
            int at = 0;
            while (all.length - at >= 5 && all.length - at - 5 >= Frames.number(all, at + 1)) {
                int end = at + 5 + Frames.number(all, at + 1);
                request = Arrays.copyOfRange(all, at + 5, end);
                at = end;
                if (name.equals("Watch")
                        && WatchRequest.parseFrom(request).getCreateRequest().getStartRevision() < 0) {
                    identification.answer(this);
                    continue;
                }
                calls.add(this);
                methods.getOrDefault(name, call -> call.fail(12, "unknown method"))
                        .answer(this);
            }
            received.reset();
            received.write(all, at, all.length - at);
        }

        /** Sends one answer. */
        public void send(MessageLite answer, String... more) throws IOException {
            if (!begun) {
                begun = true;
                connection.frame(Frames.HEADERS, Frames.END_HEADERS, stream, block(true, more));
            }
            byte[] message = answer.toByteArray();
            ByteArrayOutputStream framed = new ByteArrayOutputStream();
            framed.write(0);
            framed.writeBytes(Frames.bytes(message.length));
            framed.writeBytes(message);
            byte[] all = framed.toByteArray();
            for (int at = 0; at < all.length; at += Frames.DEFAULT_FRAME) {
                byte[] part = Arrays.copyOfRange(all, at, Math.min(all.length, at + Frames.DEFAULT_FRAME));
                take(part.length);
                connection.frame(Frames.DATA, 0, stream, part);
            }
        }

        /** Within the method of a call: reads on until the client takes more. */
        private void take(int bytes) throws IOException {
            while (window < bytes) {
                connection.step();
            }
            window -= bytes;
        }

        private void opened(int bytes) {
            window += bytes;
        }

        /** From the test, for a short answer. */
        public void sendSoon(MessageLite answer) {
            try {
                send(answer);
            } catch (IOException lost) {
                throw new UncheckedIOException(lost);
            }
        }

        public void complete(MessageLite answer, String... more) throws IOException {
            send(answer, more);
            end(0, "");
        }

        public void fail(int status, String text) throws IOException {
            end(status, text);
        }

        public void end(int status, String text) throws IOException {
            byte[] block = block(!begun, "grpc-status", "" + status, "grpc-message", text);
            connection.frame(Frames.HEADERS, Frames.END_HEADERS | Frames.END_STREAM, stream, block);
        }

        /** Responds with an HTML page, as a proxy does whose backend is down. */
        public void page(int status) throws IOException {
            byte[] headers = block(false, ":status", "" + status, "content-type", "text/html");
            connection.frame(Frames.HEADERS, Frames.END_HEADERS, stream, headers);
            byte[] body = "<html><body>No backend</body></html>".getBytes(StandardCharsets.US_ASCII);
            connection.frame(Frames.DATA, Frames.END_STREAM, stream, body);
        }

        /** Ends the stream without a gRPC status, as a proxy does at its idle timeout. */
        public void endWithoutTrailers() throws IOException {
            connection.frame(Frames.DATA, Frames.END_STREAM, stream, new byte[0]);
        }

        /** As a member does that has not looked at the call. */
        public void refuse() throws IOException {
            connection.frame(Frames.RESET, 0, stream, Frames.bytes(Frames.REFUSED_STREAM));
        }

        /** As a member does that stops. */
        public void leave(int lastLookedAt) throws IOException {
            leave(lastLookedAt, "");
        }

        public void leave(int lastLookedAt, String debugData) throws IOException {
            ByteArrayOutputStream payload = new ByteArrayOutputStream();
            payload.writeBytes(Frames.bytes(lastLookedAt));
            payload.writeBytes(Frames.bytes(0));
            payload.writeBytes(debugData.getBytes(StandardCharsets.US_ASCII));
            connection.frame(Frames.GO_AWAY, 0, 0, payload.toByteArray());
        }

        /** Lets the client send more on this call than the sockets can buffer. */
        public void openWindows() throws IOException {
            connection.frame(Frames.WINDOW_UPDATE, 0, 0, Frames.bytes(1 << 30));
            connection.frame(Frames.WINDOW_UPDATE, 0, stream, Frames.bytes(1 << 30));
        }

        /** As a member does that dies. */
        public void cut() throws IOException {
            connection.socket.close();
        }

        private byte[] block(boolean first, String... pairs) {
            ByteArrayOutputStream block = new ByteArrayOutputStream();
            if (first) {
                block.write(0x88); // status 200
                literal(block, "content-type", "application/grpc");
            }
            for (int i = 0; i < pairs.length; i += 2) {
                literal(block, pairs[i], pairs[i + 1]);
            }
            return block.toByteArray();
        }

        private static void literal(ByteArrayOutputStream block, String name, String value) {
            block.write(0);
            block.write(name.length());
            block.writeBytes(name.getBytes(StandardCharsets.US_ASCII));
            block.write(value.length());
            block.writeBytes(value.getBytes(StandardCharsets.US_ASCII));
        }
    }
}
