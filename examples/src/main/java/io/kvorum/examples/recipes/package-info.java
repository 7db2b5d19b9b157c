/** Examples of the recipes; see {@code docs/recipes.md}. */
@NullMarked
package io.kvorum.examples.recipes;

import org.jspecify.annotations.NullMarked;
