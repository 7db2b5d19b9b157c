/**
 * What a command line is: commands, flags, variables, usage texts, and the streams of a run. Flags are read by a parser of our own. Scripts
 * rely on which of two wrong flags etcdctl reports, on what it takes for a value, and on its texts; a library has its own answers to all
 * of that, and would take longer to start than a put takes.
 */
@NullMarked
package io.kvorum.ctl.cli;

import org.jspecify.annotations.NullMarked;
