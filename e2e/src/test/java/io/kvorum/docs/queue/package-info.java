/** An example of {@code docs/plugins/service.md}. */
@NullMarked
package io.kvorum.docs.queue;

import org.jspecify.annotations.NullMarked;
