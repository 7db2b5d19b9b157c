/** Tests that the protocol fuzzer and the contract kit find bugs that are planted in the sources of Raft and of the examples. */
@NullMarked
package io.kvorum.e2e.examples.fuzz;

import org.jspecify.annotations.NullMarked;
