/** Measures any storage and any write-ahead log from outside: the calls, time, rows and bytes of each method. */
@NullMarked
package io.kvorum.engine.timing;

import org.jspecify.annotations.NullMarked;
