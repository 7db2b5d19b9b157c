/** Examples of the Java client; see {@code docs/client.md}. */
@NullMarked
package io.kvorum.examples.client;

import org.jspecify.annotations.NullMarked;
