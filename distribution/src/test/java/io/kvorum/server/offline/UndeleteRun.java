package io.kvorum.server.offline;

import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.cli.Surroundings;
import io.kvorum.ctl.Program;
import io.kvorum.utl.OfflineProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Runs {@code kvorumctl undelete} on a terminal, and its {@code kvorumutl} in the same process. */
final class UndeleteRun implements Surroundings {
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final Output out = Output.standard(screen);
    private final Path directory;

    private UndeleteRun(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns both outputs, followed by the exit status.
     *
     * @param user is called at the confirmation prompt, and returns what is typed
     */
    static String of(Path directory, String arguments, Supplier<String> user) {
        UndeleteRun run = new UndeleteRun(directory);
        List<String> words = List.of(("undelete --temp-dir=. --command-timeout=60s " + arguments).split(" "));
        int status = Program.run(run.invocation("kvorumctl", words, keyboard(user), run));
        return run.screen.toString(StandardCharsets.UTF_8).replaceAll("\r\u001b\\[K([^\r\n]*(?=\r))?", "") + "exit "
                + status;
    }

    private static InputStream keyboard(Supplier<String> user) {
        return new InputStream() {
            private InputStream typed = InputStream.nullInputStream();
            private boolean asked;

            @Override
            public int read() throws IOException {
                return typed().read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return typed().read(bytes, offset, length);
            }

            private InputStream typed() {
                if (!asked) {
                    asked = true;
                    typed = new ByteArrayInputStream(user.get().getBytes(StandardCharsets.UTF_8));
                }
                return typed;
            }
        };
    }

    private Invocation invocation(String program, List<String> words, InputStream in, Surroundings process) {
        return new Invocation(program, words, Map.of(), directory, in, out, Output.error(screen, out), process);
    }

    @Override
    public int run(ProcessBuilder program) {
        List<String> words = program.command().subList(1, program.command().size());
        return OfflineProgram.run(invocation("kvorumutl", words, InputStream.nullInputStream(), new NoProcess()));
    }

    @Override
    public void onInterrupt(Interruption interruption) {
        // There are no signals here.
    }

    @Override
    public boolean hasTerminal() {
        return true;
    }

    @Override
    public int columns() {
        return 0;
    }

    @Override
    public String askPassword(String prompt) {
        throw new IllegalStateException(prompt);
    }

    @Override
    public void end(Failure failure) {
        throw failure;
    }
}
