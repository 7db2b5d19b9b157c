/** Writes the manual pages of {@code kvorumctl} and the server during the build. No command loads this package. */
@NullMarked
package io.kvorum.ctl.manual;

import org.jspecify.annotations.NullMarked;
