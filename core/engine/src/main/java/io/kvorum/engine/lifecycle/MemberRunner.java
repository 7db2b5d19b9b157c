package io.kvorum.engine.lifecycle;

import io.kvorum.spi.consensus.Bootstrap;
import java.util.concurrent.CompletionStage;

/** Builds and runs members for the {@link LifeCycle}, one after another. Both methods may block. */
public interface MemberRunner {

    /** Binds the ports and checks the settings for the next member, unless that has been done. Touches no data. */
    void prepare();

    /**
     * Starts the member of the directory that was inspected last. If the member halts, the runner calls {@link LifeCycle#onHalt} before
     * closing the member.
     *
     * @return completes when the member has failed to start or has halted, and is closed
     */
    CompletionStage<Stop> run(Bootstrap bootstrap);
}
