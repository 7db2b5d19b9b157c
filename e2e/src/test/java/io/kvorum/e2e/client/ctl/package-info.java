/**
 * {@code kvorumctl} beside what etcdctl 3.7.1 was recorded to do. The program runs in the process of the test, by its entry point: a
 * thousand starts of a JVM would take many minutes.
 */
@NullMarked
package io.kvorum.e2e.client.ctl;

import org.jspecify.annotations.NullMarked;
