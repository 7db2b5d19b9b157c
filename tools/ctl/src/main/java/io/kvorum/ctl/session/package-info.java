/** Shared by all commands that use a cluster: connection flags, credentials, key ranges and child processes. */
@NullMarked
package io.kvorum.ctl.session;

import org.jspecify.annotations.NullMarked;
