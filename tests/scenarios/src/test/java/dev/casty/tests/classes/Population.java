package dev.casty.tests.classes;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** The ways to select an actor's features from a seed. */
enum Population {
    CONSTRUCTS(Blueprint::of),
    HOLDERS(Blueprint::withHolders);

    private final LongFunction<Blueprint> selection;

    Population(LongFunction<Blueprint> selection) {
        this.selection = selection;
    }

    Blueprint blueprint(long seed) {
        return selection.apply(seed);
    }

    List<Blueprint> blueprints(long firstSeed, int count) {
        return LongStream.range(firstSeed, firstSeed + count)
                .mapToObj(selection)
                .toList();
    }
}
