package io.kvorum.ctl.cluster;

import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DefragmentResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Progress;
import io.kvorum.cli.text.Durations;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.EachEndpoint;

/** Defragments the servers one at a time, returning unused space to the file system (T246–T248). */
public final class Defrag implements Action {
    public static Command command() {
        return new Command("defrag", "", "Defragments the storage, returning unused space to the file system")
                .with(Endpoint.clusterFlag())
                .runs(new Defrag());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        boolean failed = false;
        try (EachEndpoint servers = EachEndpoint.of(line, invocation)) {
            for (String endpoint : servers.endpoints()) {
                long begin = System.nanoTime();
                try {
                    defragment(endpoint, servers, invocation);
                    invocation
                            .out()
                            .line("Finished defragmenting etcd member[" + endpoint + "]. took " + since(begin))
                            .flush();
                } catch (ServerFailure failure) {
                    failed = true;
                    invocation
                            .error()
                            .line("Failed to defragment etcd member[" + endpoint + "]. took " + since(begin) + ". ("
                                    + failure.message() + ")");
                }
            }
        }
        if (failed) {
            throw new Failure(Failure.ERROR, "");
        }
    }

    private static void defragment(String endpoint, EachEndpoint servers, Invocation invocation) {
        try (Progress progress = new Progress(invocation)) {
            progress.waitFor("Defragmenting " + endpoint);
            servers.ask(
                    endpoint,
                    "etcdserverpb.Maintenance/Defragment",
                    DefragmentRequest.getDefaultInstance(),
                    DefragmentResponse.parser());
        }
    }

    private static String since(long begin) {
        return Durations.text(System.nanoTime() - begin);
    }
}
