/**
 * The interface between the algorithm and the system that stores its log. To use another system than PostgreSQL, implement
 * {@link io.kvorum.journal.store.Journal} and pass it to a {@link io.kvorum.journal.JournalFactory}.
 */
@NullMarked
package io.kvorum.journal.store;

import org.jspecify.annotations.NullMarked;
