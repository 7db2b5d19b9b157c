/** The example consensus {@code own-log}; see {@code docs/plugins/consensus.md}. */
@NullMarked
package io.kvorum.examples.journal;

import org.jspecify.annotations.NullMarked;
