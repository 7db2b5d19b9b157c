/** The server side of the web console. */
@NullMarked
package io.kvorum.transport.http.console;

import org.jspecify.annotations.NullMarked;
