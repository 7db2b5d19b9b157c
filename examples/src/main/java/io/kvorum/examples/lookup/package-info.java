/** The example service {@code lookup}; see {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.examples.lookup;

import org.jspecify.annotations.NullMarked;
