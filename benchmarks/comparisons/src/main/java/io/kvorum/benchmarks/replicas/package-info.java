/** Measures what each replica of a journal cluster costs, in its own CPU time and in load on the database. */
@NullMarked
package io.kvorum.benchmarks.replicas;

import org.jspecify.annotations.NullMarked;
