/** Examples of embedded members; see {@code docs/embedding.md}. */
@NullMarked
package io.kvorum.examples.embedding;

import org.jspecify.annotations.NullMarked;
