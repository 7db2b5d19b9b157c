/** The example consensus {@code paxos}; see {@code docs/plugins/consensus.md}. */
@NullMarked
package io.kvorum.examples.paxos;

import org.jspecify.annotations.NullMarked;
