package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Remembers which numbers below the mark of an ordered source have not succeeded, so that their repetition isn't
 * reported as a success. The ranges are internal entries of the {@link RequestTable}. Confined to the actor's thread.
 */
public final class SkippedNumbers {
    /** Few, because a source that is spread over many actors has a gap before each number. */
    private static final int MAX_GAPS = 16;

    private static final int MAX_FAILURES = 100;

    /** The newest causes are kept up to this size, and the last one in any case. */
    private static final int MAX_CAUSE_BYTES = 64 << 10;

    /** The prefix of the entries with exceptions, which an erasure removes. */
    static final String CAUSES = RequestTable.SKIPPED + "causes:";

    private final RequestTable table;
    private final String gaps;
    private final String failures;
    private final String causes;

    private record Cause(long number, StoredReply refusal) {}

    /** Both ends are included. */
    private record Range(long first, long last) {
        boolean contains(long number) {
            return first <= number && number <= last;
        }
    }

    public SkippedNumbers(RequestTable table, String source) {
        this.table = table;
        gaps = RequestTable.SKIPPED + "gaps:" + source;
        failures = RequestTable.SKIPPED + "failures:" + source;
        causes = CAUSES + source;
    }

    public boolean contains(long number) {
        return contains(gaps, number) || contains(failures, number);
    }

    /** Returns the lowest number between two others whose handler has failed. */
    public OptionalLong firstFailureBetween(long above, long below) {
        return read(failures).stream()
                .mapToLong(Range::first)
                .filter(each -> above < each && each < below)
                .min();
    }

    /** Records that the mark moves to a number whose handler has returned. It moves from -1 if the source is new. */
    public void advance(long from, long to) {
        remove(gaps, to);
        remove(failures, to);
        var known = readCauses();
        if (known.removeIf(each -> each.number() == to)) {
            writeCauses(known);
        }
        if (to > from + 1) {
            add(gaps, new Range(from + 1, to - 1), MAX_GAPS);
        }
    }

    /** Records a number whose handler has failed or refused it. */
    public void addFailure(long number, StoredReply refusal) {
        if (!contains(failures, number)) {
            add(failures, new Range(number, number), MAX_FAILURES);
        }
        var known = readCauses();
        if (known.stream()
                .noneMatch(each ->
                        each.number() == number && each.refusal().reason().equals(refusal.reason()))) {
            known.removeIf(each -> each.number() == number);
            known.add(new Cause(number, refusal));
            while (known.size() > MAX_FAILURES || (known.size() > 1 && bytesOf(known) > MAX_CAUSE_BYTES)) {
                known.removeFirst();
            }
            writeCauses(known);
        }
    }

    private static int bytesOf(List<Cause> all) {
        return all.stream().mapToInt(each -> each.refusal().bytes()).sum();
    }

    /** Returns the exception of a number that has failed, if it is still stored. */
    public Optional<StoredReply> causeOf(long number) {
        return readCauses().stream()
                .filter(each -> each.number() == number)
                .map(Cause::refusal)
                .findFirst();
    }

    private List<Cause> readCauses() {
        return read(causes, in -> new Cause(in.unpackLong(), StoredReply.read(in)));
    }

    private void writeCauses(List<Cause> all) {
        write(causes, all, (each, out) -> {
            out.packLong(each.number());
            each.refusal().write(out);
        });
    }

    private boolean contains(String key, long number) {
        return read(key).stream().anyMatch(each -> each.contains(number));
    }

    private void add(String key, Range range, int limit) {
        var ranges = read(key);
        ranges.add(range);
        write(key, ranges.subList(Math.max(0, ranges.size() - limit), ranges.size()));
    }

    private void remove(String key, long number) {
        var ranges = read(key);
        if (ranges.removeIf(each -> each.contains(number))) {
            write(key, ranges);
        }
    }

    private List<Range> read(String key) {
        return read(key, in -> {
            long first = in.unpackLong();
            return new Range(first, first + in.unpackLong());
        });
    }

    private void write(String key, List<Range> ranges) {
        write(key, ranges, (each, out) -> {
            out.packLong(each.first());
            out.packLong(each.last() - each.first());
        });
    }

    private <T> List<T> read(String key, Function<Unpacker, T> reader) {
        var elements = new ArrayList<T>();
        var entry = table.get(key);
        if (entry != null) {
            var in = new Unpacker(Unpooled.wrappedBuffer(entry.reply().value().bytes()));
            while (in.hasRemaining()) {
                elements.add(reader.apply(in));
            }
        }
        return elements;
    }

    private <T> void write(String key, List<T> elements, BiConsumer<T, Packer> writer) {
        if (elements.isEmpty()) {
            table.edit(key, null);
            return;
        }
        var out = new Packer(Unpooled.buffer());
        elements.forEach(each -> writer.accept(each, out));
        var content = StoredReply.ofBytes(ByteBufUtil.getBytes(out.buffer()));
        table.put(Request.internal(key, WakeTime.NEVER, content), 3 * RequestTable.MAX_SOURCES);
    }
}
