/** Who calls, and what a caller may do: users and roles as one immutable view, and intervals of keys that they permit. */
package io.kvorum.state.access;
