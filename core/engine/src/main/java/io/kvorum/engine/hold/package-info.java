/** Decides when the member gives up history, or what it keeps for one client, because the quota, the disk or the memory limit is running out. */
@NullMarked
package io.kvorum.engine.hold;

import org.jspecify.annotations.NullMarked;
