/** Shared by the commands that create a member's data directory. */
@NullMarked
package io.kvorum.utl.member;

import org.jspecify.annotations.NullMarked;
