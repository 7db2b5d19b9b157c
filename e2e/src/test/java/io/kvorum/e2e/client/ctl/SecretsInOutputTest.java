package io.kvorum.e2e.client.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.ctl.Program;
import io.kvorum.server.Kvorum;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No output of the command-line client contains a password or a token, under either of its names. */
final class SecretsInOutputTest {
    private static final Kvorum SERVER = Kvorum.embedded()
            .inMemory()
            .port(0)
            .setting("enable-v2", "true")
            .setting("bcrypt-cost", "4")
            .start();

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --endpoints=HOST --debug --user=root:hunter2 get k                       | ETCDCTL_USER=root:******
            --endpoints=HOST --debug --user=root --password=hunter2 get k            | ETCDCTL_PASSWORD=******
            ETCDCTL_AUTH_JWT_TOKEN=hunter2 --endpoints=HOST --debug get k            | ETCDCTL_AUTH_JWT_TOKEN=******
            --endpoints=HOST --debug get k                                           | ETCDCTL_DIAL_TIMEOUT=2s
            --endpoints=http://root:hunter2@HOST --debug get k                       | =[http://root:******@HOST]
            --endpoints=http://root:hunter2@HOST endpoint health                     | http://root:******@HOST is healthy
            --endpoints=root:hunter2@HOST endpoint status -w json                    | "root:******@HOST"
            --endpoints=root:hunter2@HOST:x get k                                    | is not a valid endpoint
            ETCDCTL_USERNAME=root:hunter2 --endpoints=HOST get k                     | ETCDCTL_USERNAME
            ETCDCTL_PASSWD=hunter2 --endpoints=HOST get k                            | ETCDCTL_PASSWD
            --endpoints=http://root:hunter2,hunter2@HOST --debug get k               | =[http://root:******@HOST]
            --endpoints=HOST,root:hunter2,a:b,hunter2@HOST endpoint health           | root:******@HOST is healthy
            --endpoints=http://root:1234,hunter2@HOST,HOST --debug get k             | =[http://root:******@HOST,HOST]
            --endpoints=http://root:a@hunter2,hunter2@HOST --debug get k             | =[http://root:******@HOST]
            --endpoints=HOST,root:hunter2@HOST,http://a:hunter2@HOST --debug get k   | =[HOST,root:******@HOST,http://a:******@HOST]
            --endpoints=HOST member add a --peer-urls=http://a:hunter2,hunter2@HOST/x | http://a:******@HOST/x
            ETCDCTL_API=2 --endpoints=http://root:hunter2,hunter2@HOST --debug ls    | http://root:******@HOST
            --endpoints=HOST get k -password=hunter2                                 | in -password=******
            --endpoints=HOST get k -uroot:hunter2                                    | in -uroot:******
            --endpoints=HOST get k ---password=hunter2                               | ---password=******
            --endpoints="http://root:hunter2@HOST get k                              | invalid argument
            ETCDCTL_API=2 --endpoints=http://root:hunter2@HOST --debug user add a:hunter2 | "password":"******"
            """)
    void aSecretIsMasked(String line, String shown) {
        String host = URI.create(SERVER.clientEndpoint()).getAuthority();
        for (String name : List.of("kvorumctl", "etcdctl")) {
            assertThat(output(name, line.replace("HOST", host)))
                    .contains(shown.replace("HOST", host))
                    .doesNotContain("hunter2");
        }
    }

    private static String output(String name, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        Map<String, String> environment = new HashMap<>();
        if (line.startsWith("ETCDCTL_")) {
            String[] variable = words.remove(0).split("=", 2);
            environment.put(variable[0], variable[1]);
        }
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        Output out = Output.standard(both);
        Program.run(new Invocation(
                name,
                words,
                environment,
                Path.of(""),
                InputStream.nullInputStream(),
                out,
                Output.error(both, out),
                new NoProcess()));
        return both.toString(UTF_8);
    }
}
