/** etcd's clients, Kubernetes, TLS, malformed input and floods. */
@NullMarked
package io.kvorum.e2e.transports;

import org.jspecify.annotations.NullMarked;
