/**
 * Members compare the hashes of their histories (R320): before they serve, from time to time, and after compactions. Whoever has
 * other rows than the majority gets the alarm CORRUPT.
 */
package io.kvorum.engine.corruption;
