/**
 * {@code kvorumutl}: work on a data directory that no member uses, or on a snapshot file. It has the commands of etcdutl, and some of its
 * own. {@link io.kvorum.utl.Commands} lists them; the command line itself is that of {@code kvorumctl}.
 */
@NullMarked
package io.kvorum.utl;

import org.jspecify.annotations.NullMarked;
