/** Model checks of the code that passes data between threads. Tests that need package-private classes are in their packages. */
@NullMarked
package io.kvorum.races;

import org.jspecify.annotations.NullMarked;
