package io.kvorum.e2e.transports.v2;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.transcript.Step;
import io.kvorum.e2e.fixtures.transcript.TranscriptRunner;
import io.kvorum.server.Kvorum;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What curl got from etcd 3.4.23 with its v2 API, asked of one member of Kvorum. Indexes count from the start, so each
 * recording has a member of its own and every index must be the same.
 */
final class HttpRecordingsIT {

    @TempDir
    Path directory;

    @BeforeEach
    void needCurl() {
        Programs.require("curl");
    }

    /** The form of events (V47-V51, V55, V56) and the index in the head (V62) are seen in each of these recordings. */
    @Test
    void v12v13v14v58v59v60_keys() throws Exception {
        // A node that ends at once would take an index at a time that nobody knows.
        replay(
                new HttpRecording("01-keys")
                        .stands("value=c -d ttl=0", "value=c -d ttl=900")
                        .stands(
                                "\"value\":\"c\",\"expiration\":\"<INSTANT>\"",
                                "\"value\":\"c\",\"expiration\":\"<INSTANT>\",\"ttl\":900"),
                step -> true);
    }

    @Test
    void v40v41v42v44_comparisons() throws Exception {
        replay(new HttpRecording("02-compare"), step -> true);
    }

    @Test
    void v54v75v78v92_directories() throws Exception {
        replay(new HttpRecording("03-directories"), step -> true);
    }

    @Test
    void s91v102v103v112v113_waits() throws Exception {
        replay(new HttpRecording("04-wait"), step -> !asks(step, "/v2/stats/"));
    }

    @Test
    void s71s73s74v151v152v154v156v162v163v164v165v166v168v170v171v178_members() throws Exception {
        // Version and health are those of 3.7, and JSON is read by another library.
        replay(
                new HttpRecording("05-members-stats"),
                step -> !asks(step, "/version") && !asks(step, "/health") && !asks(step, "{bad"));
    }

    @Test
    void v182v183v186v187v188v193v195v196v197v198v199v202v209_users() throws Exception {
        // etcd keeps users in directories of the same store: to make them takes four indexes more.
        HttpRecording recording = new HttpRecording("07-auth");
        for (int index = 20; index <= 23; index++) {
            recording
                    .stands("Index: " + index + "\n", "Index: " + (index - 4) + "\n")
                    .stands("ndex\":" + index, "ndex\":" + (index - 4));
        }
        replay(recording, step -> true);
    }

    /** V16-V30, V33-V35, V37, V39, V43 and V45, as remarks in the recording say. */
    @Test
    void parameters() throws Exception {
        replay(new HttpRecording("09-parameters"), step -> true);
    }

    @Test
    void v6v8v9v10v153v160_pathsAndMethods() throws Exception {
        replay(new HttpRecording("10-paths"), step -> true);
    }

    /** S76-S85 and S87-S90. */
    @Test
    void whatPeopleDidWithIt() throws Exception {
        replay(new HttpRecording("11-scenarios"), step -> true);
    }

    private static boolean asks(Step step, String what) {
        return step instanceof Step.Run run && run.command().contains(what);
    }

    private void replay(HttpRecording recording, Predicate<Step> selection) throws Exception {
        Path commands = Files.createDirectory(directory.resolve("commands"));
        String peerUrl = "http://127.0.0.1:13380";
        try (EmbeddedServers servers = new EmbeddedServers()) {
            Kvorum server = servers.inMemory(
                    "enable-v2",
                    "true",
                    "name",
                    "n1",
                    "initial-advertise-peer-urls",
                    peerUrl,
                    "initial-cluster",
                    "n1=" + peerUrl);
            String endpoint = server.clientEndpoint();
            String address = endpoint.substring("http://".length());
            recording
                    .stands("HOST", address)
                    .stands("<MEMBER-ID-0001>", memberId(endpoint))
                    .stands("http://127.0.0.1:13379", "http://127.0.0.1:0")
                    // etcd keeps its members in the same store, and counts that (V179).
                    .stands(
                            "\"getsSuccess\":1,\"getsFail\":1,\"setsSuccess\":2",
                            "\"getsSuccess\":0,\"getsFail\":0,\"setsSuccess\":0")
                    .stands("\"createSuccess\":1", "\"createSuccess\":0");
            try (TranscriptRunner runner = new TranscriptRunner(
                    commands,
                    address,
                    () -> Http.metric(endpoint, "etcd_debugging_store_watchers"),
                    HttpRecording.headersInOrder())) {
                runner.run(recording.steps().stream().filter(selection).toList());
            }
        }
    }

    private static String memberId(String endpoint) {
        String members = Http.get(endpoint + "/v2/members").body();
        String id = members.substring(members.indexOf("\"id\":\"") + 6);
        return id.substring(0, id.indexOf('"'));
    }
}
