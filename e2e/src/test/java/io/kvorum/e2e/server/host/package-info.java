/** Tests of the server, the client and the JUnit extension inside another program. */
@NullMarked
package io.kvorum.e2e.server.host;

import org.jspecify.annotations.NullMarked;
