/** Opens the file or archive that a user names as a workload, and converts backups and archives to recordings. */
@NullMarked
package io.kvorum.benchmarks.source;

import org.jspecify.annotations.NullMarked;
