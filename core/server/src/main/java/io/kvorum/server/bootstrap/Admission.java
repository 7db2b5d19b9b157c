package io.kvorum.server.bootstrap;

import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Decision;

/** Runs an {@link io.kvorum.engine.join.Applicant} on the member's peer port. */
@FunctionalInterface
public interface Admission {

    /** Blocks without a timeout, and closes the port before it returns. */
    Decision decide(Application application, Runnable recordAgreement);
}
