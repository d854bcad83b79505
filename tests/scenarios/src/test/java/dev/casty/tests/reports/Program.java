package dev.casty.tests.reports;

import java.util.List;

/** Two releases of an application, and what happens to them. */
record Program(long seed, Setup setup, ReleaseShape first, ReleaseShape second, List<Step> steps) {
    /** Returns the name of its package, which is also part of every name that must be unique in a compilation. */
    String id() {
        return id(seed);
    }

    static String id(long seed) {
        return "p" + Long.toUnsignedString(seed);
    }

    ReleaseShape release(int number) {
        return number == 1 ? first : second;
    }

    Program withSteps(List<Step> changed) {
        return new Program(seed, setup, first, second, changed);
    }
}
