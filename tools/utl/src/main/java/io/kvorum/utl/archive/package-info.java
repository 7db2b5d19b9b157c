/** The commands of {@code kvorumutl archive}. */
@NullMarked
package io.kvorum.utl.archive;

import org.jspecify.annotations.NullMarked;
