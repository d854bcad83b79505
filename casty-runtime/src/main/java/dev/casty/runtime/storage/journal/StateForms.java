package dev.casty.runtime.storage.journal;

import dev.casty.journal.Entry;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Unwraps states with the {@link StateForm}s of all modules. Thread-safe. */
public final class StateForms {
    /** Loaded on first use, because most systems never need it. */
    private volatile @Nullable List<StateForm> forms;

    /** Returns the entries that an actor has written itself, or none if the key doesn't belong to an actor. */
    public List<Entry> unwrap(String key, List<Entry> entries) {
        var known = forms;
        if (known == null) {
            known = ServiceLoader.load(StateForm.class, StateForm.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();
            forms = known;
        }
        var form = known.stream().filter(each -> each.covers(key)).findFirst();
        if (entries.isEmpty() || form.isEmpty()) {
            return entries;
        }
        return form.get().path(key) == null ? List.of() : form.get().read(key, entries);
    }
}
