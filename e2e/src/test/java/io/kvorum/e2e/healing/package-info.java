/** Real processes that lose their disks, start in any order and see their volumes come and go. */
@NullMarked
package io.kvorum.e2e.healing;

import org.jspecify.annotations.NullMarked;
