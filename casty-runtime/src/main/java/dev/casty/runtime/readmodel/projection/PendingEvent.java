package dev.casty.runtime.readmodel.projection;

import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.readmodel.LockedPartitions;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.stream.EventPosition;

/** An event that a projection has begun to apply, without its payload, and the partitions of that transaction. */
record PendingEvent(long id, String type, String position, String emitter, LockedPartitions partitions) {
    static PendingEvent of(LogRecord record, LockedPartitions partitions) {
        return new PendingEvent(record.id(), record.type(), record.position(), record.emitter(), partitions);
    }

    String simpleType() {
        return StoredState.withoutPackage(type);
    }

    @Override
    public String toString() {
        return simpleType() + " number " + new EventPosition(position).number() + " of " + emitter;
    }
}
