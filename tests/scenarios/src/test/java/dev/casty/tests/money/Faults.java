package dev.casty.tests.money;

import dev.casty.tests.workflows.Dice;
import java.time.Duration;
import java.util.List;

/**
 * The faults of one run. Each names a site, which is an account or a service, and not a commit, so that it means the
 * same in every form and release. An empty name stands for no site.
 *
 * @param failing the site whose first request fails, as do all its requests during the outage
 * @param refusing the site that refuses every request that doesn't fail
 * @param crashing the site whose first request is followed by a crash, before anything else is committed
 * @param downtime the time between that crash and the restart
 */
record Faults(String failing, Duration outage, String refusing, String crashing, Duration downtime) {
    static final Faults NONE = new Faults("", Duration.ZERO, "", "", Duration.ZERO);

    /** Accounts retain an id for five minutes. */
    private static final Duration BEYOND_RETENTION = Duration.ofMinutes(7);

    /** Far from the retention and from the steps' timeout of a minute, so that jitter doesn't decide a result. */
    private static final List<Duration> OUTAGES =
            List.of(Duration.ZERO, Duration.ofSeconds(10), Duration.ofMinutes(3), BEYOND_RETENTION);

    Faults withOutage(Dice dice, List<String> sites) {
        return new Faults(pick(dice, sites), dice.oneOf(OUTAGES), refusing, crashing, downtime);
    }

    Faults withRefusal(Dice dice, List<String> sites) {
        return new Faults(failing, outage, pick(dice, sites), crashing, downtime);
    }

    Faults withCrash(Dice dice, List<String> sites) {
        return new Faults(
                failing, outage, refusing, pick(dice, sites), dice.oneIn(3) ? BEYOND_RETENTION : Duration.ZERO);
    }

    boolean outlastsRetention() {
        return outage.equals(BEYOND_RETENTION) || downtime.equals(BEYOND_RETENTION);
    }

    private static String pick(Dice dice, List<String> sites) {
        return sites.isEmpty() ? "" : dice.oneOf(sites);
    }
}
