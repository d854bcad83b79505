package dev.casty.tests.transactions.checker;

import dev.casty.ActorSystem;
import dev.casty.testkit.Release;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Decides which release each node runs. With every third seed, a node that restarts gets either one at random. */
final class Rollout {

    private final Random random;
    private final Version first = Version.first();
    private final Version other;
    private final Map<Integer, Version> running = new HashMap<>();

    /** May compile a release, which must not happen in a simulation. */
    Rollout(long seed) {
        other = seed % 3 == 0 ? Version.second() : first;
        random = new Random(31 * seed);
    }

    /** Returns the release with which a node starts again. */
    Release next(int node) {
        var next = random.nextInt(3) > 0 ? other : first;
        running.put(node, next);
        return next.release();
    }

    /** Deploys the release of node 0 on another node, unless that already runs it. */
    void complete(int node, Consumer<Release> deploy) {
        if (!versionOf(node).equals(versionOf(0))) {
            running.put(node, versionOf(0));
            deploy.accept(versionOf(0).release());
        }
    }

    Bank bank(int node, ActorSystem system) {
        return versionOf(node).banks().on(system);
    }

    private Version versionOf(int node) {
        return running.getOrDefault(node, first);
    }
}
