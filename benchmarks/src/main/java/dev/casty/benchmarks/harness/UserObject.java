package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.workload.Workload;
import java.util.Objects;

/** An object with one {@code long}, like an actor of {@link Workload#IDLE}, whose size is excluded from the result. */
final class UserObject {
    @SuppressWarnings("unused") // only occupies memory
    private long handled;

    private UserObject() {}

    /** Measures the heap size of one instance. */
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
