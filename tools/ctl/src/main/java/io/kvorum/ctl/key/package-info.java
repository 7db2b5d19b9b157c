/** Commands on keys: reading, writing, transactions, watches, compaction. */
@NullMarked
package io.kvorum.ctl.key;

import org.jspecify.annotations.NullMarked;
