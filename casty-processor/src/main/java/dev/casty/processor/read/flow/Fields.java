package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.Tokens;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The points-to sets of an actor's fields during one run of its constructor, a handler or a hook. */
public final class Fields {
    /** The name under which the behavior stack counts as a field. */
    public static final String BEHAVIORS = "<behaviors>";

    /** The name under which static variables and registries count as a field. */
    public static final String OUTSIDE = "<outside>";

    private final String method;
    private final boolean forgets;
    private final Map<String, Slot> slots = new HashMap<>();

    private static final class Slot {
        final Site initial = Site.unknown();
        Site parts;
        Reach current = Reach.NOTHING;
        Reach ever = Reach.NOTHING;
        /** The source of the key under which the run has put each object into the field's map. */
        final Map<Site, Tokens> keys = new HashMap<>();

        final Set<Site> underTwoKeys = new HashSet<>();

        Slot(String name) {
            parts = Site.partsOf(name);
            set(Reach.of(initial));
        }

        void set(Reach value) {
            current = value.or(Reach.of(parts).asElement()).or(Reach.of(parts).asKept());
            ever = ever.or(current);
        }
    }

    /** Unless it {@code forgets}, an assignment adds to the objects that a field may refer to. */
    Fields(Collection<String> names, String method, boolean forgets) {
        this.method = method;
        this.forgets = forgets;
        names.forEach(this::slot);
    }

    private Slot slot(String name) {
        return slots.computeIfAbsent(name, Slot::new);
    }

    boolean contains(String name) {
        return slots.containsKey(name);
    }

    void assign(String name, Reach value) {
        slot(name).parts = Site.partsOf(name);
        slot(name).set(forgets ? value : get(name).or(value));
    }

    void add(String name, Reach gain) {
        slot(name).set(get(name).or(gain));
    }

    /** Notes a call on a field's own collection. Whatever it removes may be any of the elements. */
    void called(String name, Call call, Tokens arguments, Reach passed) {
        if (!contains(name) || !forgets) {
            return;
        }
        var slot = slot(name);
        if (call == Call.REMOVE) {
            slot.parts = Site.partsOf(name);
            slot.keys.clear();
            slot.underTwoKeys.clear();
            slot.set(slot.current.withoutContents());
        } else if (call == Call.ADD) {
            var key = arguments.slice(0, arguments.find(","));
            for (var each : passed.same()) {
                var earlier = each.isParts() ? null : slot.keys.putIfAbsent(each, key);
                if (earlier != null && (!earlier.equals(key) || key.hasLiteralText())) {
                    slot.underTwoKeys.add(each);
                }
            }
        }
    }

    /** Returns the name of the method that has run; empty for the constructor. */
    public String method() {
        return method;
    }

    /** Returns what is reachable from a field now. */
    public Reach get(String name) {
        return contains(name) ? slot(name).current : Reach.NOTHING;
    }

    /** Returns everything that was reachable from a field at some time. */
    public Reach ever(String name) {
        return contains(name) ? slot(name).ever : Reach.NOTHING;
    }

    /** Returns the objects that the run has assigned to a field. */
    public List<Site> assigned(String name) {
        return ever(name).same().stream()
                .filter(each -> each != slot(name).initial)
                .toList();
    }

    /** Returns whether the run has put one object into a field's map under two keys. */
    public boolean hasDuplicateValue(String name) {
        return !slot(name).underTwoKeys.isEmpty();
    }
}
