/** Common operations that are measured at their usual size and at ten times that size. */
@NullMarked
package io.kvorum.benchmarks.growth;

import org.jspecify.annotations.NullMarked;
