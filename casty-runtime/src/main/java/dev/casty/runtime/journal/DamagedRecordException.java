package dev.casty.runtime.journal;

/** Thrown when compaction finds that a record is no longer valid. This is harmless if the record is superseded. */
final class DamagedRecordException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DamagedRecordException(String message) {
        super(message);
    }
}
