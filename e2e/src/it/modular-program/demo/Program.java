package demo;

import io.kvorum.server.Kvorum;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;

/** Uses every default plug-in once. Arguments: the data directory, the peer URL, and optionally the write-ahead log. */
public final class Program {
    public static void main(String[] arguments) throws Exception {
        Kvorum.Builder builder =
                Kvorum.embedded().cluster("a", Map.of("a", arguments[1])).dataDirectory(Path.of(arguments[0]));
        if (arguments.length > 2) {
            builder.setting("wal", arguments[2]);
        }
        try (Kvorum server = builder.start()) {
            System.out.println("colour: " + server.client().get("colour").orElse("none"));
            server.client().put("colour", "blue");
            for (String path : new String[] {"/ui/", "/metrics"}) {
                HttpRequest get = HttpRequest.newBuilder(URI.create(server.clientEndpoint() + path)).build();
                System.out.println(path + ": " + HttpClient.newHttpClient().send(get, BodyHandlers.discarding()).statusCode());
            }
        }
    }
}
