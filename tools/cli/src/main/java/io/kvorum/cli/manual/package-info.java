/** Generates manual pages and command references during the build. No command loads this package. */
@NullMarked
package io.kvorum.cli.manual;

import org.jspecify.annotations.NullMarked;
