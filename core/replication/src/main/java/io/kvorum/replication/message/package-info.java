/** The messages that all protocols share, and their validation. */
@NullMarked
package io.kvorum.replication.message;

import org.jspecify.annotations.NullMarked;
