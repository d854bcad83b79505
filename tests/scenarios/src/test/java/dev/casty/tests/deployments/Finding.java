package dev.casty.tests.deployments;

import java.util.List;

/**
 * The first violation in the run of one actor.
 *
 * @param place the fields or a {@link Carrier}
 * @param history the steps that led to it
 */
record Finding(Releases releases, Kind kind, String place, String detail, List<String> history) {
    enum Kind {
        /** An acknowledged value is missing or different, or a refused one is there. */
        WRONG_VALUE,
        /** A message has not reached its handler. */
        LOST_MESSAGE,
        /** The old release has handled a message without its {@code @Required} component. */
        REQUIRED_IGNORED,
        /** A sensitive value has survived an erasure. */
        NOT_ERASED,
        /** A release has refused something although it knows all the data, or the change only added a field. */
        NEEDLESS_REFUSAL,
        /** A refusal doesn't name what has changed. */
        UNNAMED_REFUSAL
    }

    String headline() {
        return "seed " + releases.seed() + " " + releases.changes() + ": " + kind + " in " + place + ": " + detail;
    }

    String report() {
        return String.join(
                "\n",
                headline(),
                "The old release:",
                new Source(releases.before()).text(),
                "The new release:",
                new Source(releases.after()).text(),
                String.join("\n", history),
                "");
    }
}
