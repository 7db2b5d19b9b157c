/** Real members with small heaps under large requests, and after many requests. */
@NullMarked
package io.kvorum.e2e.memory;

import org.jspecify.annotations.NullMarked;
