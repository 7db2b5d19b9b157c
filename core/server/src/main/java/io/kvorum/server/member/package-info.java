/** Creates a member's consensus, log and engine configuration from its settings, and explains their failures. */
@NullMarked
package io.kvorum.server.member;

import org.jspecify.annotations.NullMarked;
