/** An example of {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.docs.lookup;

import org.jspecify.annotations.NullMarked;
