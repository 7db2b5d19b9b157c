package io.kvorum.e2e.transports.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Users and roles that are made with empty lists, as python-etcd does: the answers are those of etcd 3.4, where an empty list
 * is not the same as none.
 */
final class EmptyListsIT {
    private static final Map<String, String> ANSWERS = new LinkedHashMap<>();

    static {
        ANSWERS.put("users/jim {'user':'jim','password':'p','roles':[]}", "{'user':'jim','roles':[]}");
        ANSWERS.put("users/kim {'user':'kim','password':'p'}", "{'user':'kim','roles':null}");
        ANSWERS.put("users/lim {'user':'lim','password':'p','roles':null}", "{'user':'lim','roles':null}");
        ANSWERS.put("users/root {'user':'root','password':'p','roles':[]}", "{'user':'root','roles':['root']}");
        ANSWERS.put(
                "roles/ra {'role':'ra','permissions':{'kv':{'read':[],'write':[]}}}",
                "{'role':'ra','permissions':{'kv':{'read':[],'write':[]}}}");
        ANSWERS.put("roles/ra", "{'role':'ra','permissions':{'kv':{'read':[],'write':[]}}}");
        ANSWERS.put(
                "roles/rb {'role':'rb','permissions':{'kv':{'read':['/a']}}}",
                "{'role':'rb','permissions':{'kv':{'read':['/a'],'write':null}}}");
        ANSWERS.put(
                "roles/rc {'role':'rc','permissions':{'kv':{'read':['/a'],'write':[]}}}",
                "{'role':'rc','permissions':{'kv':{'read':['/a'],'write':[]}}}");
        ANSWERS.put("roles/rc", "{'role':'rc','permissions':{'kv':{'read':['/a'],'write':[]}}}");
        ANSWERS.put(
                "roles/rb {'role':'rb','permissions':{'kv':{'read':[],'write':[]}},'grant':{'kv':{'write':['/c']}}}",
                "{'role':'rb','permissions':{'kv':{'read':['/a'],'write':['/c']}}}");
    }

    @Test
    void v190v200_anEmptyListStaysOne() {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String auth = servers.inMemory("enable-v2", "true").clientEndpoint() + "/v2/auth/";
            ANSWERS.forEach((request, answer) -> assertThat(send(auth, request.replace('\'', '"')))
                    .as(request)
                    .isEqualTo(answer.replace('\'', '"')));
        }
    }

    private static String send(String auth, String request) {
        String[] pathAndBody = request.split(" ", 2);
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(auth + pathAndBody[0]));
        if (pathAndBody.length > 1) {
            builder.PUT(HttpRequest.BodyPublishers.ofString(pathAndBody[1]));
        }
        return Http.send(builder).body().strip();
    }
}
