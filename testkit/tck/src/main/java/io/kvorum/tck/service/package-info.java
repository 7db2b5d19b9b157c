/** The contract tests for services. */
@NullMarked
package io.kvorum.tck.service;

import org.jspecify.annotations.NullMarked;
