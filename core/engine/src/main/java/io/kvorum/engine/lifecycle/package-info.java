/**
 * The life cycle of a member: {@link io.kvorum.engine.lifecycle.LifeCycle} decides, and four interfaces connect it to the data
 * directory, the peers and the member. It is in this module so that the simulation can run it unchanged, without the server's libraries.
 */
@NullMarked
package io.kvorum.engine.lifecycle;

import org.jspecify.annotations.NullMarked;
