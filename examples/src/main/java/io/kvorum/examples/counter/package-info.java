/** The example service {@code counter}; see {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.examples.counter;

import org.jspecify.annotations.NullMarked;
