/**
 * Locks (plain, reentrant and read-write), semaphores, leader election, a counter, a barrier, a work queue, a watched cache and a service
 * registry, for Kvorum and for etcd 3.4 and later.
 *
 * <p>Locks and elections use the same keys as Go's {@code concurrency} package and {@code etcdctl}, so these clients can compete with each
 * other. All recipes retry through member failures and leader changes. Their threads belong to the {@link io.kvorum.client.EtcdClient} and end
 * when the recipe or the client is closed.
 *
 * <pre>{@code
 * try (Ownership held = DistributedLock.of(client, "locks/report").lock()) {
 *     held.keys().put("report/state", "done"); // rejected if the lock was lost
 * }
 * }</pre>
 */
@NullMarked
package io.kvorum.client.recipe;

import org.jspecify.annotations.NullMarked;
