/**
 * Consensus through an external log: a database that a team already runs, or a log service.
 *
 * <p>The leader appends batches to the journal, one request each; followers read them. There are no votes: the member that raises the
 * epoch in the journal leads, and the journal rejects writes from older epochs. So a cluster needs no quorum, and its members need no
 * durable storage.
 *
 * <p>A member is <em>static</em> if {@code --initial-cluster} or {@code member add} has listed it. Any other is a <em>replica</em>: it
 * registers in the journal, and the leader lists it for as long as it renews its registration.
 */
@NullMarked
package io.kvorum.journal;

import org.jspecify.annotations.NullMarked;
