/** Go-compatible parsing and formatting of quoted strings, numbers, durations and sizes, and lossless handling of invalid UTF-8. */
@NullMarked
package io.kvorum.cli.text;

import org.jspecify.annotations.NullMarked;
