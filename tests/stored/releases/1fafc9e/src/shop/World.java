package shop;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Lets a check see what actors have done without activating them. */
public final class World {
    /** The actions of the actors, each prefixed with its actor's path. */
    public final List<String> seen = new CopyOnWriteArrayList<>();
    /** The ids of the received deliveries, by their numbers. */
    public final Map<Integer, String> ids = new ConcurrentSkipListMap<>();

    /** Returns what the actor with this path has done. */
    public List<String> of(String path) {
        return seen.stream()
                .map(each -> each.replaceAll("[a-z0-9-]+:/\\$?", "/")) // in a cluster a path may begin with a scope
                .filter(each -> each.startsWith(path + " "))
                .map(each -> each.substring(path.length() + 1))
                .toList();
    }
}
