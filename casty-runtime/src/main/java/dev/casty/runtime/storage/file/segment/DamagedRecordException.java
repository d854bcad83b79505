package dev.casty.runtime.storage.file.segment;

/** Thrown when compaction finds that a record is no longer valid. This is harmless if the record is superseded. */
public final class DamagedRecordException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DamagedRecordException(String message) {
        super(message);
    }
}
