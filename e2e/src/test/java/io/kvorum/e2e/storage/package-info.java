/** Damaged and full disks, quotas, migration, and {@code kvorumutl}. */
@NullMarked
package io.kvorum.e2e.storage;

import org.jspecify.annotations.NullMarked;
