/** An example of {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.docs.ticker;

import org.jspecify.annotations.NullMarked;
