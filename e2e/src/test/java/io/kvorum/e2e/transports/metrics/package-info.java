/** The metrics, compared with etcd's. */
@NullMarked
package io.kvorum.e2e.transports.metrics;

import org.jspecify.annotations.NullMarked;
