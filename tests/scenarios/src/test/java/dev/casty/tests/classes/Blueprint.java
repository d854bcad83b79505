package dev.casty.tests.classes;

import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/** The seed and the features that determine a generated actor. */
record Blueprint(long seed, List<Feature> features) {
    /** The features that can move a holder into a superclass, which is also checked precompiled. */
    private static final List<Feature> BASES =
            List.of(Feature.ABSTRACT_BASE, Feature.PUBLIC_BASE, Feature.GENERIC_BASE);

    Blueprint {
        features = features.stream().distinct().sorted().toList();
    }

    /** Selects up to four clean features, and up to two risky ones. */
    static Blueprint of(long seed) {
        var random = new SplittableRandom(seed).split();
        var features = EnumSet.noneOf(Feature.class);
        var clean = Feature.with(Feature.Risk.CLEAN);
        var risky = Feature.with(Feature.Risk.RISKY);
        random.ints(random.nextInt(2, 5), 0, clean.size()).forEach(each -> features.add(clean.get(each)));
        int risks = List.of(0, 0, 0, 1, 1, 1, 1, 2).get(random.nextInt(8));
        random.ints(risks, 0, risky.size()).forEach(each -> features.add(risky.get(each)));
        return new Blueprint(seed, List.copyOf(features));
    }

    /** Selects one or two holders and perhaps a clean feature, but no risky one, whose diagnostic would excuse all. */
    static Blueprint withHolders(long seed) {
        var random = new SplittableRandom(seed).split();
        var holders = Feature.with(Feature.Risk.HELD);
        var features = EnumSet.of(holders.get(Math.floorMod(seed, holders.size())));
        if (random.nextInt(8) == 0) {
            features.add(holders.get(random.nextInt(holders.size())));
        }
        // A behavior would leave the commands that release a holder unhandled.
        var clean = Feature.with(Feature.Risk.CLEAN).stream()
                .filter(each -> each != Feature.BEHAVIOR)
                .toList();
        switch (random.nextInt(4)) {
            case 0 -> features.add(clean.get(random.nextInt(clean.size())));
            case 1 -> features.add(BASES.get(random.nextInt(BASES.size())));
            default -> {}
        }
        return new Blueprint(seed, List.copyOf(features));
    }

    boolean hasHolder() {
        return features.stream().anyMatch(Feature::hasHolder);
    }

    List<Feature> riskyFeatures() {
        return features.stream().filter(Feature::isRisky).toList();
    }

    boolean isRisky() {
        return !riskyFeatures().isEmpty();
    }

    Blueprint without(Feature feature) {
        return new Blueprint(
                seed, features.stream().filter(each -> each != feature).toList());
    }

    /** Writes the actor's sources in a package that no other blueprint uses. */
    Program write() {
        long mask = features.stream().mapToLong(each -> 1L << each.ordinal()).sum();
        var program = new Program(this, "p" + Long.toUnsignedString(seed) + "_" + Long.toString(mask, 36));
        features.forEach(program::add);
        return program;
    }
}
