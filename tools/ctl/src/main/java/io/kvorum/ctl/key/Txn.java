package io.kvorum.ctl.key;

import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.ctl.output.TxnView;
import io.kvorum.ctl.session.Session;

/** Runs a transaction that is read from standard input (T110–T127). */
public final class Txn implements Action {
    public static Command command() {
        return new Command(
                        "txn", "[options]", "Runs a transaction: comparisons, then the success or the failure requests")
                .describe(
                        "Reads three sections from standard input: the comparisons, the requests to run if all comparisons are true,"
                                + "\nand the requests to run otherwise. End each section with a blank line; for the last, the end of the input suffices.\n\n"
                                + "  etcdctl txn <<'END'\n"
                                + "  value(\"door\") = \"open\"\n\n"
                                + "  put door closed\n\n"
                                + "  get door\n\n"
                                + "  END\n\n"
                                + "A comparison tests value, version, create, mod or lease with =, !=, > or <. A request is get, put or"
                                + " del.")
                .with(Flag.bool("interactive", "prompt for each section").letter('i'))
                .countsArguments()
                .runs(new Txn());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        if (!line.words().isEmpty()) {
            throw Failure.badArguments("txn command does not accept argument");
        }
        try (Session session = Session.open(line, invocation)) {
            TxnLines lines = new TxnLines(invocation);
            TxnRequest.Builder request = TxnRequest.newBuilder();
            prompt(line, invocation, "compares:");
            request.addAllCompare(lines.comparisons());
            prompt(line, invocation, "success requests (get, put, del):");
            request.addAllSuccess(lines.successRequests());
            prompt(line, invocation, "failure requests (get, put, del):");
            request.addAllFailure(lines.failureRequests());
            session.print(
                    new TxnView(session.askPatiently("etcdserverpb.KV/Txn", request.build(), TxnResponse.parser())));
        }
    }

    private static void prompt(CommandLine line, Invocation invocation, String text) {
        if (line.isOn("interactive")) {
            invocation.out().line(text).flush();
        }
    }
}
