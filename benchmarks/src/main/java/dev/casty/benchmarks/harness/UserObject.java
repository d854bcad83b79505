package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.workload.Workload;
import java.util.Objects;

/** An object with one {@code long}, as the actors of {@link Workload#IDLE} are. */
final class UserObject {
    @SuppressWarnings("unused") // it takes room
    private long handled;

    private UserObject() {}

    /** What one takes on the heap. */
    static double bytes() throws InterruptedException {
        var objects = new Object[Workload.IDLE_ACTORS];
        long before = Heap.used();
        for (int i = 0; i < objects.length; i++) {
            objects[i] = new UserObject();
        }
        double bytes = (Heap.used() - before) / (double) objects.length;
        Objects.requireNonNull(objects[objects.length - 1]);
        return bytes;
    }
}
