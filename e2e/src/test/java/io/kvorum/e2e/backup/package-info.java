/** Continuous backup, undelete, and restores from snapshots. {@code BackupIT} runs first, in the suite {@code essential}. */
@NullMarked
package io.kvorum.e2e.backup;

import org.jspecify.annotations.NullMarked;
