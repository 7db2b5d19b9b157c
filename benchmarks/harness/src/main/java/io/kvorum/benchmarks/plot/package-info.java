/** Charts that the benchmarks share. */
@NullMarked
package io.kvorum.benchmarks.plot;

import org.jspecify.annotations.NullMarked;
