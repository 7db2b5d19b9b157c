/** Runs the selected interceptors in front of a member's services. */
@NullMarked
package io.kvorum.server.interception;

import org.jspecify.annotations.NullMarked;
