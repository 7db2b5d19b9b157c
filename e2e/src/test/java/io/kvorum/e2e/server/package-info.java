/** The server as a process and embedded: launchers, settings, interceptors and authenticators. */
@NullMarked
package io.kvorum.e2e.server;

import org.jspecify.annotations.NullMarked;
