/** A drop-in replacement for jetcd's JUnit extension that runs members in this JVM instead of in containers. */
@NullMarked
package io.etcd.jetcd.test;

import org.jspecify.annotations.NullMarked;
