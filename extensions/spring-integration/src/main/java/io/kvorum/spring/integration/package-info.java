/** Distributed locks for Spring Integration 6.5 and 7; see {@link io.kvorum.spring.integration.KvorumLockRegistry}. */
@NullMarked
package io.kvorum.spring.integration;

import org.jspecify.annotations.NullMarked;
