package dev.casty.tests.handover;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The events of one deployment. If it is canceled, the new instance leaves instead of the old one. */
record Plan(int number, Versions versions, Traffic traffic, Fault fault, boolean isCanceled) {
    enum Versions {
        CURRENT,
        FROM_RELEASE,
        TO_RELEASE
    }

    /** Which instances get requests while both run. */
    enum Traffic {
        BOTH,
        NEW,
        OLD
    }

    enum Fault {
        NONE,
        /** Kills the instance that leaves. */
        KILL,
        PAUSE_OLD,
        PAUSE_NEW
    }

    private record Variant(Traffic traffic, Fault fault, boolean isCanceled) {}

    /** Plans a chain whose first third goes back and forth between the release and this version, if there is a release. */
    static List<Plan> chain(int length, boolean hasRelease, Random random) {
        int mixed = hasRelease ? (length + 1) / 3 : 0;
        var plans = new ArrayList<Plan>();
        boolean runsRelease = true;
        for (var each : variants(mixed, random)) {
            int number = plans.size() + 1;
            // The first two cover both directions, and the last leaves this version running.
            boolean isCanceled = number == mixed ? !runsRelease : number > 2 && each.isCanceled();
            var versions = runsRelease ? Versions.FROM_RELEASE : Versions.TO_RELEASE;
            plans.add(new Plan(number, versions, each.traffic(), each.fault(), isCanceled));
            runsRelease = isCanceled ? runsRelease : !runsRelease;
        }
        for (var each : variants(length - mixed, random)) {
            plans.add(new Plan(plans.size() + 1, Versions.CURRENT, each.traffic(), each.fault(), each.isCanceled()));
        }
        return plans;
    }

    /** Draws without replacement, so that 18 deployments combine each kind of traffic with each fault. */
    private static List<Variant> variants(int count, Random random) {
        var drawn = new ArrayList<Variant>();
        while (drawn.size() < count) {
            var all = new ArrayList<Variant>();
            for (var traffic : Traffic.values()) {
                for (var fault : Fault.values()) {
                    boolean isCanceled = random.nextBoolean();
                    all.add(new Variant(traffic, fault, isCanceled));
                    if (fault == Fault.NONE || fault == Fault.KILL) {
                        all.add(new Variant(traffic, fault, !isCanceled));
                    }
                }
            }
            Collections.shuffle(all, random);
            drawn.addAll(all);
        }
        return drawn.subList(0, count);
    }

    boolean hasPause() {
        return fault == Fault.PAUSE_OLD || fault == Fault.PAUSE_NEW;
    }

    @Override
    public String toString() {
        return "deployment %d (%s, traffic %s, fault %s%s)"
                .formatted(number, versions, traffic, fault, isCanceled ? ", canceled" : "");
    }
}
