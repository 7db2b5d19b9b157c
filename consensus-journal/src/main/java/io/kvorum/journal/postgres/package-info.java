/** A journal in four tables of a database that speaks PostgreSQL's protocol. */
@NullMarked
package io.kvorum.journal.postgres;

import org.jspecify.annotations.NullMarked;
