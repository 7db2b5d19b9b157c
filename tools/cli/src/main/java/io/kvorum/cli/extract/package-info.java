/** The files that {@code kvorumutl archive extract} writes and {@code kvorumctl undelete} reads. */
@NullMarked
package io.kvorum.cli.extract;

import org.jspecify.annotations.NullMarked;
