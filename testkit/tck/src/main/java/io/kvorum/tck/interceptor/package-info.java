/** The contract tests for interceptors. */
@NullMarked
package io.kvorum.tck.interceptor;

import org.jspecify.annotations.NullMarked;
