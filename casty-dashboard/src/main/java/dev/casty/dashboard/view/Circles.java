package dev.casty.dashboard.view;

import dev.casty.inspect.RunningHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Finds deadlocks: cycles of actors that are blocked in asks to each other. */
final class Circles {
    private Circles() {}

    /** Returns each cycle as a list of actor paths, in which every actor waits for the next. */
    static List<List<String>> of(List<RunningHandler> handlers) {
        var asked = new HashMap<String, String>();
        for (var each : handlers) {
            var wait = each.waitsFor();
            if (wait != null && wait.inCircle()) {
                asked.put(each.path(), wait.asked());
            }
        }
        var circles = new ArrayList<List<String>>();
        for (var each : handlers) {
            var circle = new ArrayList<String>();
            for (var at = each.path(); asked.containsKey(at); ) {
                circle.add(at);
                at = asked.remove(at);
            }
            if (!circle.isEmpty()) {
                circles.add(circle);
            }
        }
        return circles;
    }
}
