/** The client's everyday calls and recipes, against Kvorum and real etcds. */
@NullMarked
package io.kvorum.e2e.client.recipe;

import org.jspecify.annotations.NullMarked;
