/** What the checks of the plug-in report have in common: their input and their results. */
@NullMarked
package io.kvorum.benchmarks.report.model;

import org.jspecify.annotations.NullMarked;
