package io.kvorum.engine.watch;

import io.kvorum.engine.PlainCall;

/** A caller that wants no service from a member without a leader (R187). */
final class LeaderRequiringContext extends PlainCall {
    @Override
    public boolean requireLeader() {
        return true;
    }
}
