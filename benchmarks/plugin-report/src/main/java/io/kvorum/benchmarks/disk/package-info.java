/** Checks that run a real member on disks that lose power, slow down or fill up. They need Linux, and usually root. */
@NullMarked
package io.kvorum.benchmarks.disk;

import org.jspecify.annotations.NullMarked;
