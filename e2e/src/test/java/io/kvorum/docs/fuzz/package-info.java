/** Tests that the protocol fuzzer finds bugs that are planted in the sources of Raft and of the Paxos example. */
@NullMarked
package io.kvorum.docs.fuzz;

import org.jspecify.annotations.NullMarked;
