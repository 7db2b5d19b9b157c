/** The example interceptor {@code freeze}; see {@code README.md}. */
@NullMarked
package io.kvorum.examples.freeze;

import org.jspecify.annotations.NullMarked;
