/** Servers that are measured: processes that are started, killed, asked and removed again. */
package io.kvorum.benchmarks.server;
