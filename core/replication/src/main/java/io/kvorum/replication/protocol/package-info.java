/** The base class of a protocol, and the deterministic parts that it is built from. No I/O, threads or clocks. */
@NullMarked
package io.kvorum.replication.protocol;

import org.jspecify.annotations.NullMarked;
