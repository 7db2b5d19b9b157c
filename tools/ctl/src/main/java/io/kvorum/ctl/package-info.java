/**
 * {@code kvorumctl}: the commands of etcdctl, for any cluster of Kvorum or etcd. {@link io.kvorum.ctl.Program} runs a command line, in a
 * process of its own by {@link io.kvorum.ctl.Main}, or many in one process, as tests do. Under the name etcdctl it does what etcdctl does,
 * to the letter; under any other it says more clearly what is wrong, and has flags of its own.
 *
 * <p>A command lives for a fraction of a second, and most of that is the start of the JVM. So there is no reflection, no wiring and hardly
 * a lambda on the way of a put, and {@link io.kvorum.ctl.Rehearsal} lets the JVM keep what commands load.
 */
@NullMarked
package io.kvorum.ctl;

import org.jspecify.annotations.NullMarked;
