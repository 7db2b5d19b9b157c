package io.kvorum.state;

import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.part.Outcome;
import java.util.List;

/**
 * What some entries came to.
 *
 * @param results of their commands, in the order of the log; commands of a leader that was none any more have none
 * @param changes of keys, ascending
 */
public record Applied(List<Result<?>> results, List<RevisionChanges> changes) {
    /**
     * What one command came to.
     *
     * @param outcome the answer, with all rows that it shows, or a refusal
     */
    public record Result<A>(Command command, Operation<?, A> operation, Outcome<A> outcome) {}
}
