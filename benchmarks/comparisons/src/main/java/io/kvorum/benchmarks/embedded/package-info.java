/** An application with an embedded member, whose start is measured. */
@NullMarked
package io.kvorum.benchmarks.embedded;

import org.jspecify.annotations.NullMarked;
