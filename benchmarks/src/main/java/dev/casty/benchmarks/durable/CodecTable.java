package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the table of the time to encode and decode a record. */
final class CodecTable {
    /** The target for the time of Casty's codec, relative to the hand-written codec. */
    private static final double MAX_RATIO = 1.5;

    private final Results<DurableSubject> results;

    CodecTable(Results<DurableSubject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        var table = new Table(List.of(
                "three fields", "at most", "write, ratio", "read, ratio", "write, nanoseconds", "read, nanoseconds"));
        add(table, "Casty's codec", NumberFormats.ratio(MAX_RATIO), DurableSubject.CODEC_BY_CASTY);
        add(table, "hand-written for this record", "", DurableSubject.CODEC_BY_HAND);
        add(table, "msgpack-core", "", DurableSubject.CODEC_BY_REFERENCE);
        return """
            ### Serialization

            A record of an `int`, a `long` and a string of ten characters, encoded as identical MessagePack bytes and measured with JMH.

            %s\
            """.formatted(table);
    }

    private void add(Table table, String title, String target, DurableSubject subject) {
        table.row(List.of(
                title,
                target,
                results.ratio(subject, DurableSubject.CODEC_BY_HAND, CodecRounds.WRITE),
                results.ratio(subject, DurableSubject.CODEC_BY_HAND, CodecRounds.READ),
                results.cell(subject, CodecRounds.WRITE, NumberFormats::digits),
                results.cell(subject, CodecRounds.READ, NumberFormats::digits)));
    }
}
