package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.SwimMessage.Compare;
import dev.casty.cluster.membership.SwimMessage.State;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Repairs membership state that gossip has missed, by periodically comparing it with a random member's. It also
 * contacts failed members and seeds, so that partitions heal automatically.
 */
final class AntiEntropy {
    private static final int PERIODS_BETWEEN_COMPARISONS = 10;
    private static final int PERIODS_BETWEEN_SEARCHES = 5;
    /** The maximum number of rumors per message. */
    static final int MAX_STATE = 500;

    private final Peer self;
    private final RandomGenerator random;
    private final Effects effects;
    private final Members members;
    private List<NodeAddress> seeds = List.of();
    private long periods;

    AntiEntropy(Peer self, RandomGenerator random, Effects effects, Members members) {
        this.self = self;
        this.random = random;
        this.effects = effects;
        this.members = members;
    }

    void join(List<NodeAddress> addresses) {
        seeds = addresses.stream().filter(each -> !each.equals(self.address())).toList();
        introduce();
    }

    private void introduce() {
        seeds.forEach(each -> tell(each, Digests.ALL, Digests.ALL));
    }

    /** Runs once per protocol period. */
    void round() {
        periods++;
        var live = members.states().live();
        if (live.size() == 0) {
            introduce();
        } else if (periods % PERIODS_BETWEEN_COMPARISONS == 0) {
            live.some(1, each -> true)
                    .forEach(
                            each -> compareWith(each, members.states().digests().toCompare()));
        }
        if (periods % PERIODS_BETWEEN_SEARCHES == 0) {
            lookForFailed();
            lookForSeed();
        }
    }

    private void lookForFailed() {
        members.states()
                .someFailed()
                // Another process may have taken over the address.
                .filter(each -> members.states().liveAt(each.address()).isEmpty())
                .ifPresent(each -> compareWith(each, members.states().digests().whole()));
    }

    /** Reunites two halves of a cluster that started separately or have forgotten each other. */
    private void lookForSeed() {
        if (!seeds.isEmpty()) {
            var seed = seeds.get(random.nextInt(seeds.size()));
            if (members.states().liveAt(seed).isEmpty()) {
                // The seed may already be a member under another name.
                effects.send(seed, new Compare(self, members.states().digests().toCompare(), members.news()));
            }
        }
    }

    private void compareWith(Peer peer, List<Long> digests) {
        effects.send(peer.address(), new Compare(self, digests, members.newsFor(peer)));
    }

    void compared(Compare compare) {
        var from = compare.from();
        long differences =
                members.states().isLive(from) ? members.states().digests().differences(compare.digests()) : Digests.ALL;
        if (differences != 0) {
            tell(from.address(), differences, differences);
        }
    }

    void told(State state) {
        if (state.wanted() != 0) {
            tell(state.from().address(), state.wanted(), 0);
        }
    }

    private void tell(NodeAddress to, long parts, long wanted) {
        var rumors = members.states().rumors(parts);
        int from = 0;
        do {
            var some = rumors.subList(from, Math.min(rumors.size(), from + MAX_STATE));
            effects.send(to, new State(self, from == 0 ? wanted : 0, some));
            from += MAX_STATE;
        } while (from < rumors.size());
    }
}
