/** File access for plug-ins and tools. Module {@code tck} has a simulated volume that loses unsynced changes. */
@NullMarked
package io.kvorum.spi.volume;

import org.jspecify.annotations.NullMarked;
