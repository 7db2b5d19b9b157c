/** Members at their memory limit, clients that hold memory, and leaks. */
@NullMarked
package io.kvorum.e2e.memory;

import org.jspecify.annotations.NullMarked;
