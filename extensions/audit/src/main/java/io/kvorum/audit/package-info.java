/** The audit log: one line per modifying request, with its user and its result. */
@NullMarked
package io.kvorum.audit;

import org.jspecify.annotations.NullMarked;
