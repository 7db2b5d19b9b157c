/** The extension point for authenticators. */
@NullMarked
package io.kvorum.spi.auth;

import org.jspecify.annotations.NullMarked;
