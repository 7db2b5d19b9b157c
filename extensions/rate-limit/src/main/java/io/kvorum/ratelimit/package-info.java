/** Limits the rate of requests per user and per key prefix. */
@NullMarked
package io.kvorum.ratelimit;

import org.jspecify.annotations.NullMarked;
