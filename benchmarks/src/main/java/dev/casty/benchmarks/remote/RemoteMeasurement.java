package dev.casty.benchmarks.remote;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Timing;

/** The main class of a {@link RemoteForks} fork, which measures one subject. */
final class RemoteMeasurement {
    private RemoteMeasurement() {}

    public static void main(String[] args) {
        try {
            RemoteSubject.valueOf(args[0])
                    .measure(args[1], Timing.parseTrailing(args))
                    .forEach(Reading::print);
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
