/** The files of a release, which a new user runs, embeds and extends. */
@NullMarked
package io.kvorum.e2e.release;

import org.jspecify.annotations.NullMarked;
