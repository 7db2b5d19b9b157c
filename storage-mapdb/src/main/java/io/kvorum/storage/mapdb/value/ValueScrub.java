package io.kvorum.storage.mapdb.value;

/** One pass that verifies the checksum of every record, a part at a time. Files started later are left to the next pass. One thread. */
public final class ValueScrub {
    private int lastNumber;
    private int number;
    private long position;
    private long verifiedBytes;
    private boolean done;

    /** Verifies about {@code budget} more bytes, and returns how many. */
    public long advance(ValueFiles values, ValueReader reader, long budget) {
        long before = verifiedBytes;
        if (lastNumber == 0) {
            lastNumber = values.activeNumber();
        }
        for (ValueFile file : values.all()) {
            if (file.number() > number && file.number() <= lastNumber) {
                number = file.number();
                position = 0;
            }
            while (file.number() == number && position < file.bytes()) {
                if (verifiedBytes - before >= budget) {
                    return verifiedBytes - before;
                }
                int length = reader.record(file, position).length();
                position += length;
                verifiedBytes += length;
            }
        }
        done = true;
        return verifiedBytes - before;
    }

    public long verifiedBytes() {
        return verifiedBytes;
    }

    public boolean isDone() {
        return done;
    }
}
