/**
 * Consensus through an external log: a database that a team already runs, or a log service.
 *
 * <p>The leader appends batches to the journal, one request each; followers read them. There are no votes: the member that raises the
 * epoch in the journal leads, and the journal rejects writes from older epochs. So a cluster needs no quorum, and its members need no
 * durable storage.
 */
@NullMarked
package io.kvorum.journal;

import org.jspecify.annotations.NullMarked;
