/** The leases that the cluster granted, and the keys that hang on them. When they end is decided by whoever leads. */
package io.kvorum.state.lease;
