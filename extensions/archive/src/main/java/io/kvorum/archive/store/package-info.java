/** Where an archive keeps its objects. A plug-in adds a kind of store by providing an {@link io.kvorum.archive.store.ObjectStoreProvider}. */
@NullMarked
package io.kvorum.archive.store;

import org.jspecify.annotations.NullMarked;
