/** The main end-to-end tests with RocksDB, with Ratis, and with the plug-ins that {@code -Pparts} selects. */
@NullMarked
package io.kvorum.e2e.plugins;

import org.jspecify.annotations.NullMarked;
