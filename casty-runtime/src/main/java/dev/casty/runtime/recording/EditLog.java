package dev.casty.runtime.recording;

import dev.casty.codec.Packer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the edits of one collection until they are written. If they outnumber the elements, the log overflows and the
 * whole collection has to be written instead.
 *
 * @param <C> the codec for the collection's elements
 */
final class EditLog<C> {
    /** The log holds at least this many edits, however small the collection is. */
    static final int MIN_LIMIT = 16;

    private static final int FIRST_CAPACITY = 4;

    /** Null while there are none, which is most of the time. */
    private @Nullable List<Edit<C>> log;

    private int weight;
    private boolean rewritten;

    boolean isEdited() {
        return rewritten || log != null;
    }

    boolean isRewritten() {
        return rewritten;
    }

    /** Returns the number of edits, or -1 after an overflow. */
    int count() {
        return rewritten ? -1 : log == null ? 0 : log.size();
    }

    /** Adds an edit, given the collection's size after it. */
    void add(Edit<C> edit, int size) {
        if (rewritten) {
            return;
        }
        weight += edit.weight();
        if (weight > Math.max(MIN_LIMIT, size)) {
            rewrite();
            return;
        }
        var known = log;
        if (known == null) {
            known = new ArrayList<>(FIRST_CAPACITY);
            log = known;
        }
        known.add(edit);
    }

    /** Replaces all edits with one that clears the collection. */
    void clear() {
        forget();
        add(new Edit.Clear<>(), 0);
    }

    /** Gives up on logging, because the edits are too many or unknown. */
    void rewrite() {
        forget();
        rewritten = true;
    }

    void forget() {
        log = null;
        weight = 0;
        rewritten = false;
    }

    void write(Packer out, C codec) {
        if (rewritten) {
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
