/** What all commands on a cluster share: the connection that the flags describe, passwords, progress, programs that are started. */
@NullMarked
package io.kvorum.ctl.session;

import org.jspecify.annotations.NullMarked;
