/** The example service {@code queue}; see {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.examples.queue;

import org.jspecify.annotations.NullMarked;
