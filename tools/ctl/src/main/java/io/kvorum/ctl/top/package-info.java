/** {@code top}: what a cluster does now, for people who look at it. Only {@link io.kvorum.ctl.top.LiveScreen} needs a terminal. */
@NullMarked
package io.kvorum.ctl.top;

import org.jspecify.annotations.NullMarked;
