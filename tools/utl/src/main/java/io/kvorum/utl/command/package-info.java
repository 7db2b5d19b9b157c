/**
 * The commands {@code snapshot}, {@code defrag}, {@code hashkv} and {@code promote}, and code shared by all commands.
 */
@NullMarked
package io.kvorum.utl.command;

import org.jspecify.annotations.NullMarked;
