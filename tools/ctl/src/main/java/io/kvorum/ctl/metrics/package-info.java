/** What servers count: the pages that they have for Prometheus. */
@NullMarked
package io.kvorum.ctl.metrics;

import org.jspecify.annotations.NullMarked;
