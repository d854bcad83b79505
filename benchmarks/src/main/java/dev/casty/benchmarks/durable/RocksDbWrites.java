package dev.casty.benchmarks.durable;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Writes counters to RocksDB, individually or in batches, with a sync per write. */
final class RocksDbWrites extends WriteScenario {
    static {
        RocksDB.loadLibrary();
    }

    private final String path;
    private final int batchSize;
    private final Options options = new Options().setCreateIfMissing(true);
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final byte[][] keys;
    private final long[] counts;
    private final RocksDB db;

    /** Opens a database in the folder. Each write puts {@code batchSize} of the counters. */
    RocksDbWrites(Path folder, int counters, int batchSize) throws RocksDBException {
        this.batchSize = batchSize;
        path = folder.resolve("rocksdb").toString();
        db = RocksDB.open(options, path);
        counts = new long[counters];
        keys = new byte[counters][];
        for (int i = 0; i < counters; i++) {
            keys[i] = ByteBuffer.allocate(2 * Long.BYTES).putLong(i).array();
        }
    }

    /** Increments a counter and returns its encoded value. */
    private byte[] count(int counter) {
        return ByteBuffer.allocate(RawFileWrites.RECORD_BYTES - 2 * Long.BYTES)
                .putLong(++counts[counter])
                .array();
    }

    @Override
    void performWrites(long size) throws RocksDBException {
        for (long left = size; left > 0; left -= batchSize) {
            if (batchSize == 1) {
                db.put(synced, keys[0], count(0));
                continue;
            }
            try (var batch = new WriteBatch()) {
                for (int i = 0; i < batchSize; i++) {
                    int counter = i % keys.length;
                    batch.put(keys[counter], count(counter));
                }
                db.write(synced, batch);
            }
        }
    }

    @Override
    public void close() {
        db.close();
    }

    @Override
    long countRecovered() throws RocksDBException {
        long count = 0;
        try (var reopened = RocksDB.open(options, path)) {
            for (var key : keys) {
                count += ByteBuffer.wrap(reopened.get(key)).getLong();
            }
        }
        return count;
    }
}
