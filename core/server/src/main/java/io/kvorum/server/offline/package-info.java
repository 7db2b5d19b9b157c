/**
 * Access to snapshot files and to the data directories of stopped members. It is the only package of the server that {@code kvorumutl}
 * uses. The composition root implements {@link io.kvorum.server.offline.MemberFiles}, because a restore needs a wired member.
 */
@NullMarked
package io.kvorum.server.offline;

import org.jspecify.annotations.NullMarked;
