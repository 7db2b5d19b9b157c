package io.kvorum.ctl;

import io.kvorum.cli.Command;
import io.kvorum.cli.Dispatch;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Tool;
import io.kvorum.ctl.command.Catalogue;
import io.kvorum.ctl.v2.V2;

/** Runs a command line of {@code kvorumctl}. */
public final class Program extends Tool {
    Program() {}

    /** Runs the command line and returns the exit status. */
    public static int run(Invocation invocation) {
        return new Program().execute(invocation);
    }

    @Override
    protected int dispatch(Invocation invocation) {
        if (invocation.variable("ETCDCTL_API").equals("2")) {
            return V2.run(invocation);
        }
        Command root = Catalogue.root();
        if (invocation.isExact()) {
            root.keepOnlyEtcdctl();
        }
        return Dispatch.run(root, invocation);
    }
}
