package dev.casty.cluster.directory;

import dev.casty.AskException;
import dev.casty.cluster.membership.Peer;
import java.util.function.Supplier;

/** The result of looking up a name on one node: either an answer or the next step. */
sealed interface Resolution {
    record Found(Registration registration) implements Resolution {}

    record Refused(Supplier<AskException> failure) implements Resolution {}

    record AskHome(Peer home) implements Resolution {}

    /** This node is the home, but lacks the actor's role, so the host of the entry has to create it. */
    record AskHost(Registration proposed) implements Resolution {}

    /** The answer is not known yet, so the lookup must be retried. */
    record Later() implements Resolution {}
}
