package io.kvorum.server.peers;

import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.lifecycle.Admission;
import io.kvorum.server.bootstrap.Contacts;
import io.kvorum.server.bootstrap.NameService;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.member.Contexts;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.peer.PeerTransport;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/**
 * Runs the applicant with the selected peer transport, on threads of its own, and blocks until it has decided.
 *
 * @param releasePort ends the {@link PeerPortHold}
 */
public record PeerAdmission(Configuration configuration, NameService names, Runnable releasePort) implements Admission {

    @Override
    public Application application(boolean hasRun) {
        return Contacts.application(configuration, names, hasRun);
    }

    @Override
    public CompletionStage<Decision> apply(
            Application application, Applicant.Directory directory, ClusterEvidence evidence) {
        return CompletableFuture.completedFuture(decide(application, directory, evidence));
    }

    Decision decide(Application application, Applicant.Directory directory, ClusterEvidence evidence) {
        PeerParts parts = PeerParts.of(configuration).orElseThrow();
        try (OpenResources resources = new OpenResources()) {
            ThreadedNodeRuntime runtime = resources.opened(
                    "applicant runtime", new ThreadedNodeRuntime(Path.of(configuration.dataDirectory()), 1));
            PeerTransport transport = resources.opened("applicant transport", parts.createForApplicant(runtime));
            resources.opened("applicant lanes", runtime::settle);
            Applicant applicant = new Applicant(application, directory, evidence, runtime, transport);
            releasePort.run();
            parts.part().run(transport::start);
            return await(applicant, runtime);
        }
    }

    /** Starts the applicant, and blocks until it has decided. */
    private Decision await(Applicant applicant, ThreadedNodeRuntime runtime) {
        CompletableFuture<Decision> decision = applicant.start().toCompletableFuture();
        runtime.halted()
                .thenAccept(halt -> decision.completeExceptionally(
                        new IllegalStateException(halt.reason(), halt.cause().orElse(null))));
        try {
            return decision.get();
        } catch (ExecutionException failure) {
            throw Contexts.asComponentException("the member cannot enter its cluster", failure, configuration);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ComponentException("interrupted while waiting to enter the cluster", interrupted);
        }
    }
}
