package io.kvorum.promises.program;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.server.Kvorum;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A program with a server inside, as users write it. Each release compiles it once, and what comes of that runs on all later ones: so
 * it uses only what programs may use.
 */
public final class EmbeddedProgram {
    static final long LIMIT_SECONDS = 90;

    private static final ByteString KEY = ByteString.copyFromUtf8("foo");
    private static final RequestContext CALLER = RequestContext.background(Runnable::run);

    private EmbeddedProgram() {}

    /**
     * Starts one server after the other, and prints a line for each.
     *
     * @param servers the settings of a server each, with spaces: {@code wal=single-file storage=whole-file}
     */
    public static void main(String[] servers) throws Exception {
        for (String settings : servers) {
            System.out.println(run(settings));
        }
    }

    /** Starts a server, and tells what it answered. */
    public static String run(String text) throws Exception {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String setting : text.split(" ")) {
            String[] words = setting.split("=", 2);
            settings.put(words[0], words[1]);
        }
        Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0);
        if (settings.containsKey("data-dir")) {
            builder.dataDirectory(Path.of(settings.remove("data-dir")));
        }
        settings.forEach(builder::setting);
        try (Kvorum server = builder.start()) {
            String answers = use(server.services());
            if (!settings.containsKey("client-transports")) {
                return answers;
            }
            if (settings.get("client-transports").equals("redis")) {
                return answers + "; " + deleteWithRedis(portOf(server));
            }
            String port = settings.get("client-transport-line-port");
            return answers + "; " + talk(port == null ? portOf(server) : Integer.parseInt(port));
        }
    }

    private static int portOf(Kvorum server) {
        return URI.create(server.clientEndpoint()).getPort();
    }

    /** Puts, gets and watches by the services. */
    private static String use(Services services) throws Exception {
        Kv kv = services.find(Kv.class).orElseThrow();
        String before = get(kv);
        FirstChange change = new FirstChange();
        WatchStream watch = services.find(Watch.class).orElseThrow().open(CALLER, change);
        CompletableFuture<PutAnswer> put = new CompletableFuture<>();
        kv.put(
                CALLER,
                PutRequest.newBuilder()
                        .setKey(KEY)
                        .setValue(ByteString.copyFromUtf8("bar"))
                        .build(),
                Reply.of(put::complete, put::completeExceptionally));
        long revision = put.get(LIMIT_SECONDS, TimeUnit.SECONDS).header().revision();
        watch.request(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(revision))
                .build());
        String seen = change.value();
        watch.close();
        return "had " + before + ", put at " + revision + ", got " + get(kv) + ", saw " + seen;
    }

    private static String get(Kv kv) throws Exception {
        CompletableFuture<RangeAnswer> answer = new CompletableFuture<>();
        kv.range(
                CALLER,
                RangeRequest.newBuilder().setKey(KEY).build(),
                Reply.of(answer::complete, answer::completeExceptionally));
        RangeAnswer rows = answer.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        return rows.count() == 0 ? "nothing" : Rows.value(rows.rows().get(0)).toStringUtf8();
    }

    /** Puts and gets by the example transports before SPI 1.7, which take lines of text. */
    private static String talk(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8);
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            out.println("put foo text");
            String put = in.readLine();
            out.println("get foo");
            return put + ", " + in.readLine();
        }
    }

    private static String deleteWithRedis(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("*2\r\n$3\r\nDEL\r\n$3\r\nfoo\r\n".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(2), StandardCharsets.UTF_8);
        }
    }
}
