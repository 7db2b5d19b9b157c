/** Earlier releases' data, the comparison with etcd, kills, failover, disk trouble, and backup and restore. */
@NullMarked
package io.kvorum.e2e.essential;

import org.jspecify.annotations.NullMarked;
