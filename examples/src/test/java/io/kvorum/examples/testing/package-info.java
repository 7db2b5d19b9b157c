/** Examples of tests with a server; see {@code docs/testing.md}. */
@NullMarked
package io.kvorum.examples.testing;

import org.jspecify.annotations.NullMarked;
