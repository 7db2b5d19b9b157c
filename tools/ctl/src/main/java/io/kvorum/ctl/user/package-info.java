/** Commands on users and roles. */
@NullMarked
package io.kvorum.ctl.user;

import org.jspecify.annotations.NullMarked;
