package dev.casty.dashboard.view;

import dev.casty.inspect.RunningHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Finds deadlocks: cycles of actors that are blocked in asks to each other. */
final class Deadlocks {
    private Deadlocks() {}

    /** Returns each cycle as a list of actor paths, in which every actor waits for the next. */
    static List<List<String>> of(List<RunningHandler> handlers) {
        var waitsFor = new HashMap<String, String>();
        for (var each : handlers) {
            var wait = each.waitsFor();
            if (wait != null && wait.inCircle()) {
                waitsFor.put(each.path(), wait.asked());
            }
        }
        var cycles = new ArrayList<List<String>>();
        for (var each : handlers) {
            var cycle = new ArrayList<String>();
            for (var path = each.path(); waitsFor.containsKey(path); ) {
                cycle.add(path);
                path = waitsFor.remove(path);
            }
            if (!cycle.isEmpty()) {
                cycles.add(cycle);
            }
        }
        return cycles;
    }
}
