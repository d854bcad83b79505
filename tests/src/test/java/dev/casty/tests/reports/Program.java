package dev.casty.tests.reports;

import java.util.List;
import java.util.stream.Stream;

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

    /** Returns whether one release may store a value that the other release's view can't hold. */
    boolean mayStoreUnlistableValue() {
        return steps.stream()
                .map(each -> each instanceof Step.Move move ? move.meanwhile() : each)
                .flatMap(each -> each instanceof Step.Traffic traffic ? traffic.requests().stream() : Stream.empty())
                .anyMatch(each -> each instanceof Request.Assign assign
                        && refusalPeriod(first, assign) != refusalPeriod(second, assign));
    }

    /** Returns 0 if a release accepts the value, and otherwise the period that determines when it accepts it anyway. */
    private static int refusalPeriod(ReleaseShape release, Request.Assign assign) {
        var view = release.view();
        var account = Account.empty(assign.key()).after(assign, release);
        return view != null && view.overflows(account) ? view.period() : 0;
    }

    Program withSteps(List<Step> changed) {
        return new Program(seed, setup, first, second, changed);
    }
}
