package io.kvorum.ctl.session;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Variables;
import io.kvorum.cli.output.Printer;
import io.kvorum.cli.output.View;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;

/**
 * A running command's connection, and the printer for its responses.
 *
 * @param limit the timeout for short-running commands, in nanoseconds (T30)
 */
public record Session(Server server, Printer printer, long limit) implements AutoCloseable {

    /**
     * Reads the global flags, including those from the environment, and connects.
     *
     * @param variables environment variables that the command reads itself
     */
    public static Session open(CommandLine line, Invocation invocation, String... variables) {
        Variables.apply(line, invocation, variables);
        ConnectionFlags flags = ConnectionFlags.of(line, invocation);
        Printer printer = printer(line, invocation);
        return new Session(flags.connect(flags.endpoints()), printer, line.nanoseconds("command-timeout"));
    }

    public static Printer printer(CommandLine line, Invocation invocation) {
        return new Printer(
                line.text("write-out"),
                line.isOn("hex"),
                invocation.out(),
                () -> invocation.isExact() ? 0 : invocation.process().columns());
    }

    /** Sends a request with the command timeout. */
    public <A extends MessageLite> A ask(String method, MessageLite request, Parser<A> parser) {
        return call(method, request, parser, limit);
    }

    /** Sends a request without a timeout. */
    public <A extends MessageLite> A askPatiently(String method, MessageLite request, Parser<A> parser) {
        return call(method, request, parser, Server.UNLIMITED);
    }

    private <A extends MessageLite> A call(String method, MessageLite request, Parser<A> parser, long timeout) {
        try {
            return server.call(method, request, parser, timeout);
        } catch (ServerFailure refused) {
            throw failure(Failure.ERROR, refused);
        }
    }

    /** Converts a server error to the command's failure. A failed login has its own exit status. */
    public static Failure failure(int status, ServerFailure refused) {
        return new Failure(refused.isLogin() ? Failure.BAD_CONNECTION : status, refused.message());
    }

    public void print(View view) {
        printer.print(view);
    }

    @Override
    public void close() {
        server.close();
    }
}
