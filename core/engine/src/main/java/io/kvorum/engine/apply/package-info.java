/** The machine that consensus drives: entries go through the replicated state, callers get their answers, components hear of it. */
package io.kvorum.engine.apply;
