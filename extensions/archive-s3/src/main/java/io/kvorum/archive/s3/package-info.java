/** The object store for {@code s3://} archive URLs. */
@NullMarked
package io.kvorum.archive.s3;

import org.jspecify.annotations.NullMarked;
