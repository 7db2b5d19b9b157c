/** The seeded search that the storage and log contracts share. Plug-in authors do not call it; it runs with the contract tests. */
@NullMarked
package io.kvorum.tck.search;

import org.jspecify.annotations.NullMarked;
