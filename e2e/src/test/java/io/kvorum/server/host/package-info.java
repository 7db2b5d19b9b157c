/** Tests of the server, the client and the JUnit extension inside another program. */
@NullMarked
package io.kvorum.server.host;

import org.jspecify.annotations.NullMarked;
