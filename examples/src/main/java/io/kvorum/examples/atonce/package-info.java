/** The example consensus {@code at-once}; see {@code docs/plugins/consensus.md}. */
@NullMarked
package io.kvorum.examples.atonce;

import org.jspecify.annotations.NullMarked;
