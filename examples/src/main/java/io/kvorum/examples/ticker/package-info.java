/** The example service {@code ticker}; see {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.examples.ticker;

import org.jspecify.annotations.NullMarked;
