/** The example authenticator {@code units}; see {@code docs/plugins/authenticator.md}. */
@NullMarked
package io.kvorum.examples.units;

import org.jspecify.annotations.NullMarked;
