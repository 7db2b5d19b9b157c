package io.kvorum.e2e.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.ctl.Program;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The outcome of a {@code kvorumctl} command that ran in this process. */
public record CtlResult(int status, String out, String error) {
    public static CtlResult run(String endpoints, String... arguments) {
        return run(Map.of(), InputStream.nullInputStream(), endpoints, arguments);
    }

    static CtlResult run(Map<String, String> environment, InputStream in, String endpoints, String... arguments) {
        return run("kvorumctl", environment, in, endpoints, arguments);
    }

    /** As through a link named {@code etcdctl}. */
    static CtlResult runAsEtcdctl(String endpoints, String... arguments) {
        return run("etcdctl", Map.of(), InputStream.nullInputStream(), endpoints, arguments);
    }

    private static CtlResult run(
            String name, Map<String, String> environment, InputStream in, String endpoints, String... arguments) {
        List<String> words = new ArrayList<>(List.of("--endpoints=" + endpoints));
        words.addAll(List.of(arguments));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        Output standard = Output.standard(out);
        int status = Program.run(new Invocation(
                name, words, environment, Path.of(""), in, standard, Output.error(error, standard), new NoProcess()));
        return new CtlResult(status, out.toString(UTF_8), error.toString(UTF_8));
    }
}
