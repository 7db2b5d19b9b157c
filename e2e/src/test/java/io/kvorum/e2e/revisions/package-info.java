/** Millions of keys deleted at once, and large requests, on small heaps. */
@NullMarked
package io.kvorum.e2e.revisions;

import org.jspecify.annotations.NullMarked;
