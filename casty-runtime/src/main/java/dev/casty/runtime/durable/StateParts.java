package dev.casty.runtime.durable;

import dev.casty.codec.Key;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All {@linkplain StatePart parts} of an actor's state that are no fields. Most actors have none, and few have all: each is made when it is needed. */
final class StateParts {
    /** In the order in which entries have them. */
    static final List<Key> KEYS = List.of(Recipe.KEY, Reminders.KEY, Deliveries.KEY, Arrivals.KEY);

    private static final int RECIPE = KEYS.indexOf(Recipe.KEY);

    private final Recipe recipe = new Recipe();
    private @Nullable Reminders reminders;
    private @Nullable Deliveries deliveries;
    private @Nullable Arrivals arrivals;
    /** By the places of their keys. */
    private final @Nullable StatePart[] all = new StatePart[KEYS.size()];

    StateParts() {
        all[RECIPE] = recipe;
    }

    private <P extends StatePart> P add(P part) {
        all[KEYS.indexOf(part.key())] = part;
        return part;
    }

    Reminders reminders() {
        if (reminders == null) {
            reminders = add(new Reminders());
        }
        return reminders;
    }

    @Nullable
    Reminders remindersIfAny() {
        return reminders;
    }

    Deliveries deliveries() {
        if (deliveries == null) {
            deliveries = add(new Deliveries());
        }
        return deliveries;
    }

    @Nullable
    Deliveries deliveriesIfAny() {
        return deliveries;
    }

    Arrivals arrivals() {
        if (arrivals == null) {
            arrivals = add(new Arrivals());
        }
        return arrivals;
    }

    /** How the actor is made by whoever wakes it; null if somebody else knows. */
    void madeBy(byte @Nullable [] how) {
        recipe.set(how);
    }

    /** As {@link #madeBy}, by whoever knows its path. It goes with the next entry. */
    void alwaysMadeBy(byte @Nullable [] how) {
        recipe.set(how);
        recipe.keep();
    }

    /** That is to be written now, if it is not yet. */
    void writeRecipeSoon() {
        recipe.writeSoon();
    }

    boolean hasRecipe() {
        return recipe.isKnown();
    }

    /** When the actor is to be woken. */
    long wakeMillis() {
        return Math.min(
                reminders == null ? WakeTime.NEVER : reminders.wakeMillis(),
                deliveries == null ? WakeTime.NEVER : deliveries.wakeMillis());
    }

    /** Takes in what an entry has under one of the {@link #KEYS}. */
    void load(String key, Unpacker in) {
        StatePart part = switch (key) {
            case EntryWriter.REMINDERS -> reminders();
            case EntryWriter.DELIVERIES -> deliveries();
            case EntryWriter.ARRIVALS -> arrivals();
            default -> recipe;
        };
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            part.load(in);
        }
    }

    /** What an entry has to say of them; null if it is nothing. */
    @Nullable
    PartChanges changes(Encoder encoder) {
        var values = new byte[all.length] @Nullable [];
        boolean isNews = false;
        for (int place = 0; place < all.length; place++) {
            var part = all[place];
            if (part != null) {
                values[place] = part.change(encoder);
                isNews |= values[place] != null && !part.canWait();
            }
        }
        return sayIfAny(values, isNews);
    }

    private @Nullable PartChanges sayIfAny(byte[] @Nullable [] values, boolean isNews) {
        var changes = new PartChanges(values, wakeMillis(), isNews);
        return changes.count() > 0 || changes.wakeMillis() != WakeTime.NEVER ? changes : null;
    }

    /** All that counts; null if nothing is left. The recipe counts for the others alone, unless it is kept. */
    @Nullable
    PartChanges whole(Encoder encoder) {
        var values = new byte[all.length] @Nullable [];
        boolean isEmpty = !recipe.isKept();
        for (int place = 0; place < all.length; place++) {
            var part = all[place];
            values[place] = part == null ? null : part.whole(encoder);
            isEmpty &= place == RECIPE || values[place] == null;
        }
        if (isEmpty) {
            recipe.forget();
            return null;
        }
        return sayIfAny(values, true);
    }

    void accept() {
        for (var part : all) {
            if (part != null) {
                part.accept();
            }
        }
    }

    void undo() {
        for (var part : all) {
            if (part != null) {
                part.undo();
            }
        }
    }
}
