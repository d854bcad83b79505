package dev.casty.runtime.durable.fields;

import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.ViewRow;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.spi.ViewType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes an actor's row in its view, and decides whether the next entry has to store it. Confined to the actor's thread.
 *
 * @param <A> the actor's class
 */
final class ViewRowTracker<A> {
    private final ViewType<A, ?> view;

    /** The last row of this activation. The first one is always written, because the stored row may be from another release. */
    private @Nullable ViewRow row;

    private boolean isUnwritten;
    private boolean erases;
    private UnfitValues unfit = UnfitValues.NONE;

    /** The row after a change that has not been accepted yet. */
    record Update(ViewRow row, UnfitValues unfit) {}

    ViewRowTracker(ViewType<A, ?> view) {
        this.view = view;
    }

    /** Records the stored values that don't fit the view, because later changes may keep those. */
    void restored(A actor, boolean hasStoredFields) {
        unfit = hasStoredFields ? UnfitValues.of(view, actor) : UnfitValues.NONE;
    }

    /** Throws if the change is the reason why the row can't be computed. */
    Update afterChange(A actor) {
        var next = unfit.isEmpty() ? unfit : UnfitValues.of(view, actor);
        boolean isOmitted = !next.isEmpty() && unfit.includes(next);
        return new Update(isOmitted ? ViewRow.omitted(view) : new ViewRow(view, view.values(actor)), next);
    }

    void accept(Update update) {
        isUnwritten |= !update.row().equals(row);
        row = update.row();
        unfit = update.unfit();
    }

    /** Makes the next entry replace the row completely. An actor whose row can't be computed loses it. */
    void rewrite(A actor) {
        try {
            row = new ViewRow(view, view.values(actor));
        } catch (RuntimeException _) {
            row = ViewRow.omitted(view);
        }
        isUnwritten = true;
        erases = true;
    }

    /** Removes the actor from its view with the next entry. */
    void unlist() {
        row = new ViewRow(view, null);
        isUnwritten = true;
    }

    boolean isUnwritten() {
        return isUnwritten;
    }

    /** Returns the unwritten row, together with the other rows of the same entry. */
    Attachments take(List<LogRecord> events, List<RequestRow> requests) {
        var attachments = new Attachments(row, events, requests, erases);
        isUnwritten = false;
        erases = false;
        return attachments;
    }
}
