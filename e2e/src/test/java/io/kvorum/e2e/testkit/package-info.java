/** The plug-in report, with power cuts on real file systems. */
@NullMarked
package io.kvorum.e2e.testkit;

import org.jspecify.annotations.NullMarked;
