package casty.samples.children;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Counts boxes, and fails if a box weighs more than 50 kg. */
@Actor
final class Shelf {
    record Put(int kilograms) {}

    record CountBoxes() {}

    private int boxes;

    @On
    void put(Put box) {
        if (box.kilograms() > 50) {
            throw new IllegalArgumentException("too heavy");
        }
        boxes++;
    }

    @On
    int boxes(CountBoxes query) {
        return boxes;
    }
}
