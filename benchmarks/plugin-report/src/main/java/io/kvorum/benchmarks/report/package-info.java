/** The plug-in report: runs the checks, and writes their verdict as HTML and JSON. */
@NullMarked
package io.kvorum.benchmarks.report;

import org.jspecify.annotations.NullMarked;
