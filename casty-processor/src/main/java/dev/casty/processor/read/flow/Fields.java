package dev.casty.processor.read.flow;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What an actor's fields refer to during one run of its constructor, a handler or a hook. */
public final class Fields {
    /** The name under which the behavior stack counts as a field. */
    public static final String BEHAVIORS = "<behaviors>";

    private final String method;
    private final boolean forgets;
    private final Map<String, Site> initial = new HashMap<>();
    private final Map<String, Site> initialParts = new HashMap<>();
    private final Map<String, Reach> current = new LinkedHashMap<>();
    private final Map<String, Reach> ever = new HashMap<>();
    private final List<Map<String, Reach>> exits = new ArrayList<>();

    /** Unless it {@code forgets}, an assignment adds to the objects that a field may refer to. */
    Fields(Collection<String> names, String method, boolean forgets) {
        this.method = method;
        this.forgets = forgets;
        names.forEach(this::declare);
        declare(BEHAVIORS);
    }

    private void declare(String name) {
        initial.put(name, Site.unknown());
        initialParts.put(name, Site.unknown());
        put(name, Reach.of(initial(name)));
    }

    boolean contains(String name) {
        return current.containsKey(name);
    }

    Reach get(String name) {
        return current.getOrDefault(name, Reach.NOTHING);
    }

    void assign(String name, Reach value) {
        put(name, forgets ? value : get(name).or(value));
    }

    void add(String name, Reach gain) {
        put(name, get(name).or(gain));
    }

    private void put(String name, Reach value) {
        var parts = Reach.of(parts(name));
        current.put(name, value.or(parts.asElement()).or(parts.asKept()));
        ever.merge(name, get(name), Reach::or);
    }

    /** Records that the code may end here. */
    void exit() {
        exits.add(Map.copyOf(current));
    }

    /** Returns the name of the method that has run; empty for the constructor. */
    public String method() {
        return method;
    }

    /** Returns the object that a field referred to before the run. */
    public Site initial(String name) {
        return initial.getOrDefault(name, Site.ACTOR);
    }

    /** Returns the site that stands for all objects inside a field's value that the run didn't put there. */
    public Site parts(String name) {
        return initialParts.getOrDefault(name, Site.ACTOR);
    }

    /** Returns the objects that the run has assigned to a field. */
    public List<Site> assigned(String name) {
        return ever(name).same().stream().filter(each -> each != initial(name)).toList();
    }

    /** Returns everything that was reachable from a field at some time. */
    public Reach ever(String name) {
        return ever.getOrDefault(name, Reach.NOTHING);
    }

    /** Returns what the fields refer to, for each way in which the run can end. */
    public List<Map<String, Reach>> exits() {
        return List.copyOf(exits);
    }
}
