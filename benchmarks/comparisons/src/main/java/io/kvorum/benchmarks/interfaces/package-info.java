/** Times every call and command of Kvorum beside its counterpart in etcd or jetcd, on a small and a large input. */
@NullMarked
package io.kvorum.benchmarks.interfaces;

import org.jspecify.annotations.NullMarked;
