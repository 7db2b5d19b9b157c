/** What a member does beside applying the log, as a list that a loop runs: whoever is on it cannot be forgotten. */
package io.kvorum.engine.component;
