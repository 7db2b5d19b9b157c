/** The metrics that the caches of a member have in common. */
@NullMarked
package io.kvorum.state.cache;

import org.jspecify.annotations.NullMarked;
