package dev.casty.runtime.readmodel.query;

import dev.casty.query.Page;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.spi.ActorType;
import dev.casty.stream.History;
import dev.casty.stream.Logged;
import java.util.List;

/** Pages through the logged events of one actor. */
record LogHistory(LogStore log, EventDecoding decoding, ActorType<?, ?> type, String emitter, boolean isReversed)
        implements History<Object> {
    @Override
    public History<Object> newestFirst() {
        return new LogHistory(log, decoding, type, emitter, true);
    }

    @Override
    public Page<Logged<Object>> page(int size, String token) {
        PageToken.requireSize(size);
        var query = "history " + isReversed + " " + emitter;
        long after = token.isEmpty() ? 0 : PageToken.parse(query, token, parts -> Long.valueOf(parts.getFirst()));
        TransactionBlock.beforeQuery();
        var found = log.history(emitter, after, isReversed, size + 1);
        var records = found.subList(0, Math.min(size, found.size()));
        boolean isLast = found.size() <= size
                && found.stream().mapToLong(LogRecord::bytes).sum() < LogStore.MAX_READ_BYTES;
        return new Page<>(
                records.stream()
                        .filter(each -> each.emitterType().equals(type.stableName()) && decoding.isKnown(type, each))
                        .map(each -> decoding.decode(type, each))
                        .toList(),
                isLast
                        ? ""
                        : PageToken.of(
                                query, List.of(Long.toString(records.getLast().id()))));
    }
}
