package io.kvorum.engine.lifecycle;

import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import java.util.concurrent.CompletionStage;

/** Lets the {@link LifeCycle} contact its peers in order to found or join a cluster. Both methods may block. */
public interface Admission {

    /**
     * Builds the application for membership from the settings, for a process without data.
     *
     * @param hasRun whether the directory has held a member, whose peer URLs may have changed since
     *     {@code --initial-cluster} was written
     */
    Application application(boolean hasRun);

    /** Runs an {@link Applicant} on the peer port. The stage completes when the port is free again. */
    CompletionStage<Decision> apply(Application application, Applicant.Directory directory, ClusterEvidence evidence);
}
