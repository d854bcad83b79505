package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Packer;
import dev.casty.spi.Recorder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the edits of one collection until they are written. If they outnumber the elements, the log overflows and the
 * whole collection has to be written instead.
 *
 * @param <C> the codec for the collection's elements
 */
public final class EditLog<C> {
    /** The log holds at least this many edits, however small the collection is. */
    static final int MIN_LIMIT = 16;

    private static final int INITIAL_CAPACITY = 4;

    private final C codec;
    private final @Nullable Recorder owner;

    /** Null while there are none, which is most of the time. */
    private @Nullable List<Edit<C>> log;

    private int weight;
    private boolean overflowed;

    /** {@code owner} is the recorder that wrapped the collection for an actor, or null if no actor owns the log. */
    public EditLog(C codec, @Nullable Recorder owner) {
        this.codec = codec;
        this.owner = owner;
    }

    /** Whether writing a whole collection is cheaper than logging so many of its elements as replaced. */
    public static boolean isBulk(int replaced, int size) {
        return replaced > Math.max(MIN_LIMIT, size / 2);
    }

    public C codec() {
        return codec;
    }

    public boolean isOwnedBy(Recorder recorder) {
        return recorder == owner;
    }

    public boolean isEdited() {
        return overflowed || log != null;
    }

    public boolean hasOverflowed() {
        return overflowed;
    }

    /** Returns the number of edits, or -1 after an overflow. */
    public int count() {
        return overflowed ? -1 : log == null ? 0 : log.size();
    }

    /** Adds an edit, given the collection's size after it. */
    public void add(Edit<C> edit, int size) {
        if (overflowed) {
            return;
        }
        weight += edit.weight();
        if (weight > Math.max(MIN_LIMIT, size)) {
            overflow();
            return;
        }
        if (log == null) {
            log = new ArrayList<>(INITIAL_CAPACITY);
        }
        log.add(edit);
    }

    /** Replaces all edits with one that clears the collection. */
    public void clear() {
        reset();
        add(new Edit.Clear<>(), 0);
    }

    /** Gives up on logging, because the edits are too many or unknown. */
    public void overflow() {
        reset();
        overflowed = true;
    }

    public void reset() {
        log = null;
        weight = 0;
        overflowed = false;
    }

    public void write(Packer out) {
        if (overflowed) {
            throw new IllegalStateException("the edit log has overflowed, so the whole collection must be written");
        }
        var edits = log == null ? List.<Edit<C>>of() : log;
        out.packArrayHeader(edits.stream().mapToInt(Edit::length).sum());
        out.enter();
        for (var edit : edits) {
            edit.write(out, codec);
        }
        out.leave();
    }
}
