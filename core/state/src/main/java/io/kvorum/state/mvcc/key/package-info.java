/** Keys, intervals of keys, and what a revision changed. */
package io.kvorum.state.mvcc.key;
