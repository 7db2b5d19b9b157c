/** Logging that the server's modules share. It needs SLF4J, which the client does not have. */
@NullMarked
package io.kvorum.formats.log;

import org.jspecify.annotations.NullMarked;
