package io.kvorum.state.mvcc.row;

/** Is told of the rows that a read collects while it does; it may end the read by an exception. */
public interface RowMeter {
    /** Of a reader that bounds itself. */
    RowMeter NONE = new RowMeter() {
        @Override
        public void expect(int rows) {}

        @Override
        public void add(int bytes) {}
    };

    /** So many more rows will be collected. */
    void expect(int rows);

    /** A row of this length was collected. */
    void add(int bytes);

    /** A row of this length that was collected has been dropped. */
    default void release(int bytes) {}

    /** The list of the selected keys is about to take so many bytes in all. What is counted for their rows later covers it. */
    default void select(long bytes) {}
}
