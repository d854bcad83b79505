package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;

/**
 * The implementation that all tracked collections share, based on an edit log and a delegate.
 *
 * @param <D> the collection's interface, such as {@code List}
 * @param <C> the codec for its elements
 */
interface EditLogging<D, C> extends TrackedCollection {
    @Override
    D delegate();

    EditLog<C> edits();

    default C codec() {
        return edits().codec();
    }

    /** Reads the next edit and applies it to the delegate. */
    void replayNext(EditReader in);

    /**
     * Runs an operation that clears the collection, and records it.
     *
     * @param size the size before clearing
     */
    default void recordClear(int size, Runnable clearing) {
        clearing.run();
        if (size > 0 || edits().isEdited()) {
            edits().clear();
        }
    }

    @Override
    default boolean isEdited() {
        return edits().isEdited();
    }

    @Override
    default boolean needsFullWrite() {
        return edits().hasOverflowed();
    }

    @Override
    default void writeEdits(Packer out) {
        edits().write(out);
    }

    @Override
    default void resetEdits() {
        edits().reset();
    }

    @Override
    default void replay(Unpacker in) {
        EditReader.replay(in, this::replayNext);
    }
}
