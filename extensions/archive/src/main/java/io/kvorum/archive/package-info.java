/** Continuous backup: the exporter that writes an archive, merges its segments and applies its retention limits. */
@NullMarked
package io.kvorum.archive;

import org.jspecify.annotations.NullMarked;
