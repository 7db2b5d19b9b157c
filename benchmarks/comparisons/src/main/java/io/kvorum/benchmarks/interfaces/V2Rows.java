package io.kvorum.benchmarks.interfaces;

import static io.kvorum.benchmarks.growth.Session.expect;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Closer;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Times the requests of the v2 API from one client. */
public final class V2Rows {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String JSON = "application/json";
    private static final String ROOT = "Basic " + Base64.getEncoder().encodeToString("root:secret".getBytes(UTF_8));

    private final Http http;
    private final String authorization;
    private final Timer timer;

    private V2Rows(Http http, String authorization, Timer timer) {
        this.http = http;
        this.authorization = authorization;
        this.timer = timer;
    }

    /** If the members use TLS, authentication is enabled too. */
    public static void measure(List<Product> products, Turns turns) throws Exception {
        try (Closer closer = Closer.create()) {
            List<Store> stores = Store.start(products, closer);
            boolean secure = stores.get(0).address().tls();
            List<Http> sides = stores.stream().map(Store::http).toList();
            for (Store store : stores) {
                turns.warmUp(store.server());
            }
            for (Size size : Size.values()) {
                for (Http http : sides) {
                    new V2Rows(http, "", turns.untimed(size)).fill();
                }
            }
            for (Http http : secure ? sides : List.<Http>of()) {
                V2Rows anonymous = new V2Rows(http, "", turns.untimed(Size.SMALL));
                anonymous.send("", "PUT", "auth/users/root", "{\"user\":\"root\",\"password\":\"secret\"}");
                anonymous.send("", "PUT", "auth/enable", "");
            }
            String api = secure ? "v2" + Turns.SECURE : "v2";
            String user = secure ? ROOT : "";
            for (Size size : Size.values()) {
                turns.warm(api, size, sides, (http, timer) -> new V2Rows(http, user, timer).keys());
                turns.warm(api, size, sides, (http, timer) -> new V2Rows(http, user, timer).directories());
            }
            turns.warm(api, Size.SMALL, sides, (http, timer) -> new V2Rows(http, user, timer).administration());
        }
    }

    private String directory() {
        return "keys/" + timer.size() + "/";
    }

    private int stored() {
        return timer.pick(5, 5_000);
    }

    private void fill() throws Exception {
        for (int n = 0; n < stored(); n++) {
            send(
                    "",
                    "PUT",
                    directory() + Data.key("", n),
                    "value=" + Data.put("", n).getValue().toStringUtf8());
        }
    }

    private void keys() throws Exception {
        String value = "value=" + Data.value(timer.pick(100, 200_000)).toStringUtf8();
        String key = "keys/single";
        long index = index(send("set", "PUT", key, value + "&ttl=600"));
        send("get", "GET", key, "");
        send("quorum get", "GET", key + "?quorum=true", "");
        expect("index of the event", index, index(send("wait", "GET", key + "?wait=true&waitIndex=" + index, "")));
        send("compare and swap", "PUT", key + "?prevIndex=" + index, value + "&ttl=600");
        send("refresh", "PUT", key + "?prevExist=true", "refresh=true&ttl=600");
        send("delete", "DELETE", key, "");
    }

    private void directories() throws Exception {
        String listing = send("recursive get", "GET", directory() + "?recursive=true&sorted=true", "");
        expect(
                "listed keys",
                stored(),
                Splitter.on("/item-").splitToList(listing).size() - 1);
        send("create a directory", "PUT", "keys/queue?dir=true", "");
        for (int n = 0; n < timer.pick(1, 200); n++) {
            send("create in order", "POST", "keys/queue", "value=job");
        }
        send("recursive delete", "DELETE", "keys/queue?recursive=true", "");
    }

    private void administration() throws Exception {
        send("members", "GET", "members", "");
        send("statistics", "GET", "stats/store", "");
        send("add a role", "PUT", "auth/roles/temporary", "{\"role\":\"temporary\"}");
        send("add a user", "PUT", "auth/users/temporary", "{\"user\":\"temporary\",\"password\":\"secret\"}");
        send("list users", "GET", "auth/users", "");
        send("delete a user", "DELETE", "auth/users/temporary", "");
        send("delete a role", "DELETE", "auth/roles/temporary", "");
    }

    private String send(String operation, String method, String path, String body) throws Exception {
        Http.Request request =
                new Http.Request(method, "/v2/" + path, body.startsWith("{") ? JSON : FORM, body, authorization);
        List<String> lines = new ArrayList<>();
        timer.run(operation, () -> http.send(request, line -> !lines.add(line)));
        return String.join("", lines);
    }

    private static long index(String response) {
        return JsonParser.parseString(response)
                .getAsJsonObject()
                .getAsJsonObject("node")
                .get("modifiedIndex")
                .getAsLong();
    }
}
