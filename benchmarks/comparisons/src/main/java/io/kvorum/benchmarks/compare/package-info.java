/** The comparison of several servers in one run: what is measured, in which order, and what the figures are held against. */
package io.kvorum.benchmarks.compare;
