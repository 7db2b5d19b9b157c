/** The manual's commands, links and names, and the examples in real servers. */
@NullMarked
package io.kvorum.e2e.docs;

import org.jspecify.annotations.NullMarked;
