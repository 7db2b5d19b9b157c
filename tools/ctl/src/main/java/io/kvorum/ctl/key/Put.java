package io.kvorum.ctl.key;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.FileProblem;
import io.kvorum.cli.text.Numbers;
import io.kvorum.cli.text.Text;
import io.kvorum.ctl.output.PutView;
import io.kvorum.ctl.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;

/** Writes a key (T60–T72). */
public final class Put implements Action {
    private static final String ARGUMENTS = "put command needs 1 argument and input from stdin or 2 arguments";

    /** These files are not opened, because a closed standard input would then look like an empty one. */
    private static final Set<String> STANDARD_INPUT = Set.of("-", "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");

    public static Command command() {
        return new Command("put", "[options] <key> <value>", "Sets the value of a key")
                .describe("""
                          Sets the value of a key. If <value> is omitted, it is read from standard input.

                          A value that begins with '-' needs '--' before it:

                            etcdctl put <key> -- <value>\
                          """)
                .with(
                        Flag.string("lease", "0", "lease ID in hexadecimal; the key expires with the lease"),
                        Flag.bool("prev-kv", "print the previous key-value pair"),
                        Flag.bool("ignore-value", "keep the key's current value"),
                        Flag.bool("ignore-lease", "keep the key's current lease"),
                        Flag.string("from-file", "read the value from this file; - for standard input")
                                .ours())
                .runs(new Put());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        PutRequest request = request(line, invocation);
        try (Session session = Session.open(line, invocation)) {
            session.print(new PutView(session.ask("etcdserverpb.KV/Put", request, PutResponse.parser())));
        }
    }

    /** Builds the request for a command line or a line of {@code txn}. */
    static PutRequest request(CommandLine line, Invocation invocation) {
        if (line.words().isEmpty()) {
            throw Failure.badArguments(ARGUMENTS);
        }
        PutRequest.Builder request = PutRequest.newBuilder()
                .setKey(Text.message(line.words().get(0)))
                .setPrevKv(line.isOn("prev-kv"))
                .setIgnoreValue(line.isOn("ignore-value"))
                .setIgnoreLease(line.isOn("ignore-lease"));
        if (!line.isOn("ignore-value")) {
            request.setValue(value(line, invocation));
        } else if (line.words().size() > 1) {
            throw Failure.badArguments("put command needs only 1 argument when 'ignore-value' is set");
        } else if (line.isGiven("from-file")) {
            throw Failure.badArguments("specify only one of --from-file and --ignore-value");
        }
        try {
            return request.setLease(Numbers.signed(line.text("lease"), 16)).build();
        } catch (NumberFormatException wrong) {
            throw Failure.badArguments("bad lease ID (" + wrong.getMessage() + "), expecting ID in Hex");
        }
    }

    private static ByteString value(CommandLine line, Invocation invocation) {
        boolean isInFile = !invocation.isExact() && line.isGiven("from-file");
        if (line.words().size() > 1) {
            if (isInFile) {
                throw Failure.badArguments("pass the value either as an argument or with --from-file, not both");
            }
            return Text.message(line.words().get(1));
        }
        if (isInFile && !namesStandardInput(line)) {
            return content(line.text("from-file"), invocation);
        }
        try {
            ByteString piped = ByteString.readFrom(invocation.in());
            if (piped.isEmpty() && !isInFile) {
                throw Failure.badArguments(ARGUMENTS);
            }
            return piped;
        } catch (IOException unreadable) {
            throw Failure.badArguments(
                    isInFile
                            ? "cannot read the value from " + FileProblem.text("standard input", unreadable)
                            : ARGUMENTS);
        }
    }

    static boolean namesStandardInput(CommandLine line) {
        return line.isGiven("from-file") && STANDARD_INPUT.contains(line.text("from-file"));
    }

    private static ByteString content(String name, Invocation invocation) {
        try {
            return ByteString.copyFrom(Files.readAllBytes(invocation.file(name)));
        } catch (IOException unreadable) {
            throw Failure.badArguments("cannot read the value from " + FileProblem.text(name, unreadable));
        }
    }
}
