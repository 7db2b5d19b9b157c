/** The example of {@code docs/plugins/service.md}, which is also the template of the service archetype. */
@NullMarked
package io.kvorum.docs.counter;

import org.jspecify.annotations.NullMarked;
