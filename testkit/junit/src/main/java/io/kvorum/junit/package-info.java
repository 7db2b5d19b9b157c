/**
 * Runs an etcd-compatible server in JUnit tests: annotate the class with {@link io.kvorum.junit.KvorumTest} and declare
 * a parameter. Unless the project depends on {@code kvorum-testing}, the server and its libraries are loaded by a
 * separate class loader, so their versions cannot conflict with those of the test.
 */
@NullMarked
package io.kvorum.junit;

import org.jspecify.annotations.NullMarked;
