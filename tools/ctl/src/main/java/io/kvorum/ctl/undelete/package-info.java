/** {@code undelete}: restores deleted keys into a running cluster, using only etcd's API. */
@NullMarked
package io.kvorum.ctl.undelete;

import org.jspecify.annotations.NullMarked;
