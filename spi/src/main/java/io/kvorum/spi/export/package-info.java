/** The extension point for exporters. */
@NullMarked
package io.kvorum.spi.export;

import org.jspecify.annotations.NullMarked;
