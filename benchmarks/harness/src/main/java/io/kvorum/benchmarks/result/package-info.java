/** Measurements of several servers: the rounds in which they are taken, their figures, and their tables. */
@NullMarked
package io.kvorum.benchmarks.result;

import org.jspecify.annotations.NullMarked;
