/** What processes and the machine use. Systems without {@code /proc} report less. */
package io.kvorum.benchmarks.usage;
