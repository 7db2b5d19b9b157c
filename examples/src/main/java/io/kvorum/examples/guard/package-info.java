/** The example interceptor {@code guard}; see {@code docs/plugins/interceptor.md}. */
@NullMarked
package io.kvorum.examples.guard;

import org.jspecify.annotations.NullMarked;
