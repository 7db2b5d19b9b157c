/**
 * Requests that callers name by an id of their own, so that they can be sent again without being carried out again: which
 * those are, and what they were answered, is replicated state like any other.
 */
package io.kvorum.state.retry;
