/**
 * The command-line library of {@code kvorumctl} and {@code kvorumutl}: commands, flags, environment variables, usage texts and the
 * streams of a run. It is not a stable API.
 *
 * <p>Flags have a custom parser, because
 * scripts rely on which of two invalid flags etcdctl reports, on what it treats as a value, and on its messages. A library would differ in
 * all of these, and would take longer to start than a put takes.
 */
@NullMarked
package io.kvorum.cli;

import org.jspecify.annotations.NullMarked;
