/**
 * What the tools need of the server. It alone finds the parts that wrote a member's data, by the names that the data directory tells, and
 * connects them; so it implements {@link io.kvorum.utl.member.MemberFiles}, and the tools know neither the server nor a part.
 */
@NullMarked
package io.kvorum.utl.member;

import org.jspecify.annotations.NullMarked;
