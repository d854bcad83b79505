package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Reading;
import java.nio.file.Path;

/** The main class of a {@link DurableForks} fork, which measures one subject. */
final class DurableMeasurement {
    private DurableMeasurement() {}

    public static void main(String[] args) {
        try {
            DurableSubject.valueOf(args[0])
                    .measure(Path.of(args[1]), DurableSizes.parseTrailing(args))
                    .forEach(Reading::print);
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
