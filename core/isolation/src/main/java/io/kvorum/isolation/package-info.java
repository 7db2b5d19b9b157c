/** Loads a server that is packaged inside a jar, for {@code kvorum-isolated} and {@code kvorum-junit}. Not a stable API. */
@NullMarked
package io.kvorum.isolation;

import org.jspecify.annotations.NullMarked;
