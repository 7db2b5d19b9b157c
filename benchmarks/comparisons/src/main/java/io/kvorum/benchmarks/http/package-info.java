/** A load driver for what servers offer by HTTP/1.1: a client that takes little of the processors it shares with them. */
package io.kvorum.benchmarks.http;
