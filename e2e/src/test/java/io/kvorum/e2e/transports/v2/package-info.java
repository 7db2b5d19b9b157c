/** etcd's v2 API, as curl, {@code etcdctl} and other clients of that time see it. */
@NullMarked
package io.kvorum.e2e.transports.v2;

import org.jspecify.annotations.NullMarked;
