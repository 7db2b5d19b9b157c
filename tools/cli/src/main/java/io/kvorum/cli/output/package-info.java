/** The formats of {@code --write-out}. A command passes its result to the printer as a {@link io.kvorum.cli.output.View}. */
@NullMarked
package io.kvorum.cli.output;

import org.jspecify.annotations.NullMarked;
