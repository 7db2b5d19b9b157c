/** Encodes messages and log notes, and validates what arrives before the core sees it. */
package io.kvorum.replication.codec;
