/** A fuzzer that runs protocols of the replication library step by step, without the engine. */
@NullMarked
package io.kvorum.simulation.fuzz;

import org.jspecify.annotations.NullMarked;
