package dev.casty.runtime.storage.file.index;

/**
 * The index entry of a new key that may have been deleted and forgotten, so that old entries may still be on disk. Its
 * writer starts at 1 or continues after its own deletion, but on disk its sequence numbers exceed those of all
 * forgotten deletions. After a restart, the writer uses the on-disk numbers.
 */
final class RecreatedKey extends IndexedKey {
    final long firstSequence;
    boolean isStarted;

    RecreatedKey(String key, long deletion) {
        super(key);
        firstSequence = deletion + 1;
        reserve(deletion);
    }

    @Override
    public long toDiskSequence(long writerSequence) {
        if (!isStarted && writerSequence > 0 && writerSequence < firstSequence) {
            isStarted = true;
            sequenceOffset = firstSequence - writerSequence;
        }
        return super.toDiskSequence(writerSequence);
    }

    @Override
    public long toWriterSequence(long diskSequence) {
        return isStarted ? super.toWriterSequence(diskSequence) : 0;
    }

    @Override
    public boolean needsLeadingDeletion(long diskSequence) {
        return diskSequence == firstSequence();
    }

    @Override
    long firstSequence() {
        return firstSequence;
    }
}
