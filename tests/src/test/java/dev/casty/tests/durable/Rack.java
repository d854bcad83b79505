package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Starts with collections that can't track their edits, and later replaces them with ones that can. */
@Actor
@Durable
@SuppressWarnings({"JdkObsolete", "CASTY-0609"}) // users have linked lists, and replace sorted sets
class Rack {
    record Clear() {}

    record Add(String what) {}

    record Look() {}

    List<String> coats = new LinkedList<>();
    Set<String> labels = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Set<String> owners = new TreeSet<>(String.CASE_INSENSITIVE_ORDER.reversed());
    Map<String, String> last = Collections.emptyMap();
    Deque<String> order = new LinkedList<>();

    @On
    void clear(Clear order) {
        coats = new ArrayList<>();
        labels = new LinkedHashSet<>();
        owners = new LinkedHashSet<>();
        last = new HashMap<>();
        this.order = new ArrayDeque<>();
    }

    @On
    void add(Add order) {
        var what = order.what();
        coats.add(what);
        labels.add(what);
        owners.add(what.substring(0, 1).toLowerCase(Locale.ROOT));
        last.put("last", what);
        this.order.add(what);
    }

    @On
    String look(Look question) {
        return coats + " " + labels + " " + owners + " " + last + " " + order;
    }
}
