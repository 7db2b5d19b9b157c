/** The commands that etcdutl has, too; what all commands have alike. */
@NullMarked
package io.kvorum.utl.command;

import org.jspecify.annotations.NullMarked;
