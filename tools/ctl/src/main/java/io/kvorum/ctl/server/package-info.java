/**
 * The connection to the servers, on the module {@code client}, with errors in the words of etcdctl.
 */
@NullMarked
package io.kvorum.ctl.server;

import org.jspecify.annotations.NullMarked;
