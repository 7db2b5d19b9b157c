/** The contract tests for authenticators. */
@NullMarked
package io.kvorum.tck.auth;

import org.jspecify.annotations.NullMarked;
