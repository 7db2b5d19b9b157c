/** What a part of the replicated state is: its rows, its operations, and how it follows the log. */
package io.kvorum.state.part;
