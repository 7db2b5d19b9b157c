/** The state as the buckets of etcd's database, and back. */
package io.kvorum.state.backup;
