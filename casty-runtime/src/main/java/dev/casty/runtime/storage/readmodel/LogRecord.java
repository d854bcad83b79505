package dev.casty.runtime.storage.readmodel;

/**
 * An encoded event in the log.
 *
 * @param id orders the log; 0 until the record is stored
 * @param emitterType the stable name of the emitter's class
 * @param emitter the emitter's path without its scope, so that it is the same with and without a cluster
 * @param type the stable name of the event's class
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LogRecord(
        long id,
        String emitterType,
        String emitter,
        String position,
        long timeMillis,
        String type,
        String signature,
        byte[] payload) {
    private static final int OVERHEAD_BYTES = 200;

    /** Returns the {@link #emitter} for an actor's path. */
    public static String emitterOf(String path) {
        return path.substring(path.indexOf('/') + 1);
    }

    /** Returns the number whose remainder selects the partition of a projection. It is stored, and never negative. */
    public int hash() {
        return Partitioning.hash(emitter);
    }

    public LogRecord withId(long assigned) {
        return new LogRecord(assigned, emitterType, emitter, position, timeMillis, type, signature, payload);
    }

    public LogRecord withPayload(String newSignature, byte[] newPayload) {
        return new LogRecord(id, emitterType, emitter, position, timeMillis, type, newSignature, newPayload);
    }

    public long bytes() {
        return (long) OVERHEAD_BYTES + signature.length() + payload.length;
    }
}
