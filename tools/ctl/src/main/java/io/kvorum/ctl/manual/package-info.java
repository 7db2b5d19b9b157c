/**
 * Manual pages, made when the archive is built: those of programs from their commands, that of the server from its page of settings. No
 * command loads this.
 */
@NullMarked
package io.kvorum.ctl.manual;

import org.jspecify.annotations.NullMarked;
