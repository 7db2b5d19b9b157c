/** How a member divides its heap. */
@NullMarked
package io.kvorum.state.heap;

import org.jspecify.annotations.NullMarked;
