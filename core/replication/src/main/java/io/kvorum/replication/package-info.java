/**
 * The protocol-neutral parts of a leader-based consensus plug-in. A {@link io.kvorum.replication.protocol.Protocol} decides, and
 * {@link io.kvorum.replication.driver.ProtocolDriver} does its I/O.
 *
 * <p>The whole library is {@link io.kvorum.spi.Experimental}: it may change in any release. A plug-in therefore ships its own copy.
 */
@NullMarked
package io.kvorum.replication;

import org.jspecify.annotations.NullMarked;
