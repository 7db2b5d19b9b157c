/** The checks of the plug-in report: their input and their results. */
@NullMarked
package io.kvorum.benchmarks.check;

import org.jspecify.annotations.NullMarked;
