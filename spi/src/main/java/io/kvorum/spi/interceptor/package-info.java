/** The extension point for interceptors. */
@NullMarked
package io.kvorum.spi.interceptor;

import org.jspecify.annotations.NullMarked;
