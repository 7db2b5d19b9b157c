/**
 * Texts as Go programs read and write them: quotes, numbers, durations, sizes; and bytes that no text has.
 */
@NullMarked
package io.kvorum.ctl.text;

import org.jspecify.annotations.NullMarked;
