/** A correct log with segments, in which {@code VolumeBugs} plants bugs. It is a fixture, and is not tuned for speed. */
@NullMarked
package io.kvorum.e2e.examples.segments;

import org.jspecify.annotations.NullMarked;
