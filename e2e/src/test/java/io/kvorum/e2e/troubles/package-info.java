/** Applications that must keep their locks, leases and watches while one member of three is in trouble. */
@NullMarked
package io.kvorum.e2e.troubles;

import org.jspecify.annotations.NullMarked;
