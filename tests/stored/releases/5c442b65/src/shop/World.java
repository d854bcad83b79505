package shop;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Lets a check see what actors have done without activating them. */
public final class World {
    /** Values that must be the same when the data is written and when it is read: delivery ids and event positions. */
    public final Map<String, String> facts = new ConcurrentSkipListMap<>();

    /** Records an attempt of a handler. */
    void attempt(String what, int number, String value) {
        facts.put(what + "-" + number, value);
    }
}
