package io.kvorum.state.etcdfile;

import io.kvorum.spi.storage.RowCursor;
import java.util.function.Supplier;

/**
 * A named set of rows.
 *
 * @param name as etcd calls it
 * @param rows opens a walk over them in ascending order of their keys; asked twice, and the same both times
 */
public record Bucket(String name, Supplier<RowCursor> rows) {}
