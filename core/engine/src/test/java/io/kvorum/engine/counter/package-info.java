/** A part of the replicated state as somebody would add it: all of it is here. */
package io.kvorum.engine.counter;
