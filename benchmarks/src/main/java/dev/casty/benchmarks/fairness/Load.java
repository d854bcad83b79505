package dev.casty.benchmarks.fairness;

import dev.casty.ActorSystem;
import java.util.Locale;

/** The kinds of load that keep all workers busy. */
enum Load {
    /** More actors than cores, each of which always has a message. */
    CHATTER("actors that continuously send to themselves and each other") {
        @Override
        Saturation start(ActorSystem system) {
            return Chatter.start(system);
        }
    },
    /** One actor that always has more messages than it may handle in a turn. */
    FLOOD("one actor flooded by two platform threads") {
        @Override
        Saturation start(ActorSystem system) {
            return Flood.start(system);
        }
    },
    /** More handlers than cores, each of which computes for seconds. */
    COMPUTATION("four handlers per core that compute for 10 s") {
        @Override
        Saturation start(ActorSystem system) {
            return Computation.start(system);
        }
    };

    private final String title;

    Load(String title) {
        this.title = title;
    }

    abstract Saturation start(ActorSystem system);

    /** Returns the name used in readings and file names. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the label used in result tables. */
    String title() {
        return title;
    }
}
