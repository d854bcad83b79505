package dev.casty.runtime.durable;

import dev.casty.codec.Key;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Up to which number a durable actor has handled what others deliver to it, by channel. It is written with what the handler has changed, so a message that comes again is
 * known. When its sender says that a channel has ended, it is forgotten after a while: in a cluster an older copy of a message may still be on its way.
 */
final class Arrivals implements StatePart {
    static final Key KEY = Key.of(EntryWriter.ARRIVALS);

    /** Longer than a message can be on its way. */
    private static final long KEPT_MILLIS = 600_000;

    private static final int PARTS = 3;

    private final Map<Long, Mark> marks = new HashMap<>();
    /** Those that have ended, the first to end first. Some may be there twice, or have been forgotten. */
    private final Deque<Long> ended = new ArrayDeque<>();
    /** Those that are different now, in the order in which they came to be so. */
    private final List<Mark> changed = new ArrayList<>();
    /** The one that was looked for last: each message needs it twice, and the next one often again. */
    private @Nullable Mark recent;

    /** What is known of a channel. It is changed in place, with each message. */
    private static final class Mark {
        final long channel;
        /** The number of the last message; 0 if the channel is forgotten. */
        long last;
        /** When the channel has ended, in milliseconds since 1970; 0 if it has not. */
        long endedMillis;

        /** Whether the entries say something else, which is then this. */
        boolean isChanged;

        long writtenLast;
        long writtenEndedMillis;

        Mark(long channel) {
            this.channel = channel;
        }

        void write(Packer out) {
            out.packArrayHeader(PARTS);
            out.packLong(channel);
            out.packLong(last);
            out.packLong(endedMillis);
        }
    }

    private @Nullable Mark find(long channel) {
        if (recent == null || recent.channel != channel) {
            recent = marks.get(channel);
        }
        return recent;
    }

    private Mark findOrAdd(long channel) {
        var known = find(channel);
        return known == null ? marks.computeIfAbsent(channel, Mark::new) : known;
    }

    /** The number of the last message that was handled; 0 if there was none. */
    long last(long channel) {
        var mark = find(channel);
        return mark == null ? 0 : mark.last;
    }

    /** A message is handled. */
    void note(long channel, long number) {
        change(channel, number, 0);
    }

    /** Nothing more will come. Forgets what has ended long ago. */
    void end(long channel, long nowMillis) {
        for (var first = ended.peek(); first != null && !isKept(first, nowMillis); first = ended.peek()) {
            ended.remove();
            if (endedMillis(first) > 0) {
                change(first, 0, 0);
            }
        }
        change(channel, last(channel), nowMillis);
    }

    private long endedMillis(long channel) {
        var mark = find(channel);
        return mark == null ? 0 : mark.endedMillis;
    }

    private boolean isKept(long channel, long nowMillis) {
        long since = endedMillis(channel);
        return since > 0 && nowMillis - since <= KEPT_MILLIS;
    }

    private void change(long channel, long last, long endedMillis) {
        var mark = findOrAdd(channel);
        if (!mark.isChanged) {
            mark.isChanged = true;
            mark.writtenLast = mark.last;
            mark.writtenEndedMillis = mark.endedMillis;
            changed.add(mark);
        }
        set(mark, last, endedMillis);
    }

    private void set(Mark mark, long last, long endedMillis) {
        mark.last = last;
        mark.endedMillis = endedMillis;
        if (last > 0 && endedMillis > 0) {
            ended.add(mark.channel);
        }
    }

    /** The entries say what the mark does. */
    private void settle(Mark mark) {
        mark.isChanged = false;
        if (mark.last <= 0) {
            marks.remove(mark.channel);
            recent = null;
        }
    }

    @Override
    public Key key() {
        return KEY;
    }

    @Override
    public void load(Unpacker in) {
        in.unpackArrayHeader();
        var mark = findOrAdd(in.unpackLong());
        set(mark, in.unpackLong(), in.unpackLong());
        settle(mark);
    }

    @Override
    public byte @Nullable [] change(Encoder encoder) {
        return encode(changed, encoder);
    }

    private static byte @Nullable [] encode(Collection<Mark> some, Encoder encoder) {
        return some.isEmpty()
                ? null
                : encoder.encode(out -> {
                    out.packArrayHeader(some.size());
                    for (var mark : some) {
                        mark.write(out);
                    }
                });
    }

    @Override
    public void accept() {
        for (var mark : changed) {
            settle(mark);
        }
        changed.clear();
    }

    @Override
    public void undo() {
        changed.reversed().forEach(mark -> set(mark, mark.writtenLast, mark.writtenEndedMillis));
        accept();
    }

    @Override
    public byte @Nullable [] whole(Encoder encoder) {
        return encode(marks.values(), encoder);
    }

    @Override
    public long wakeMillis() {
        return WakeTime.NEVER;
    }
}
