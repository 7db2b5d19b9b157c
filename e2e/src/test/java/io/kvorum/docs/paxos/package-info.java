/** The example of the consensus guide, from which the consensus archetype is made. */
@NullMarked
package io.kvorum.docs.paxos;

import org.jspecify.annotations.NullMarked;
