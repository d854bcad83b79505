package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembers which numbers below the mark of an ordered source have not succeeded, so that their repetition isn't reported
 * as a success. The ranges are entries of the {@link RequestTable}, which older versions keep but ignore. Confined to the
 * actor's thread.
 */
public final class SkippedNumbers {
    /** Few, because a source that is spread over many actors has a gap before each number. */
    private static final int MAX_GAPS = 16;

    private static final int MAX_FAILURES = 100;

    private final RequestTable table;
    private final String gaps;
    private final String failures;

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
    }

    public boolean contains(long number) {
        return contains(gaps, number) || contains(failures, number);
    }

    /** Records that the mark moves to a number whose handler has returned. It moves from -1 if the source is new. */
    public void advance(long from, long to) {
        remove(gaps, to);
        remove(failures, to);
        if (to > from + 1) {
            add(gaps, new Range(from + 1, to - 1), MAX_GAPS);
        }
    }

    /** Records a number whose handler has failed or refused it. */
    public void addFailure(long number) {
        if (!contains(failures, number)) {
            add(failures, new Range(number, number), MAX_FAILURES);
        }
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
        var ranges = new ArrayList<Range>();
        var entry = table.get(key);
        if (entry != null) {
            var in = new Unpacker(Unpooled.wrappedBuffer(entry.reply().value().bytes()));
            while (in.hasRemaining()) {
                long first = in.unpackLong();
                ranges.add(new Range(first, first + in.unpackLong()));
            }
        }
        return ranges;
    }

    private void write(String key, List<Range> ranges) {
        if (ranges.isEmpty()) {
            table.edit(key, null);
            return;
        }
        var out = new Packer(Unpooled.buffer());
        for (var each : ranges) {
            out.packLong(each.first());
            out.packLong(each.last() - each.first());
        }
        var value = new StoredMessage("", "", ByteBufUtil.getBytes(out.buffer()));
        var content = new StoredReply(StoredReply.State.DONE, value, "");
        table.put(
                new Request(key, 0, 0, WakeTime.NEVER, Fingerprint.ofType(""), content), 2 * RequestTable.MAX_SOURCES);
    }
}
