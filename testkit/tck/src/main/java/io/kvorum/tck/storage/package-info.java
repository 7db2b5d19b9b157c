/**
 * The contract of storage backends: {@link io.kvorum.tck.storage.StorageBackendContract}. What a backend holds is compared with
 * a sorted map that was given the same batches.
 */
package io.kvorum.tck.storage;
