/** The example consensus {@code journal}; see {@code docs/plugins/consensus.md}. */
@NullMarked
package io.kvorum.examples.journal;

import org.jspecify.annotations.NullMarked;
