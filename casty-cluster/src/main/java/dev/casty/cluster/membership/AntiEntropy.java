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
    static final int MAX_RUMORS_PER_MESSAGE = 500;

    private final Peer self;
    private final RandomGenerator random;
    private final SwimEffects effects;
    private final MembershipList members;
    private List<NodeAddress> seeds = List.of();
    private long periods;

    AntiEntropy(Peer self, RandomGenerator random, SwimEffects effects, MembershipList members) {
        this.self = self;
        this.random = random;
        this.effects = effects;
        this.members = members;
    }

    void join(List<NodeAddress> addresses) {
        seeds = addresses.stream().filter(each -> !each.equals(self.address())).toList();
        contactSeeds();
    }

    private void contactSeeds() {
        seeds.forEach(each -> sendState(each, MembershipDigest.ALL, MembershipDigest.ALL));
    }

    /** Runs once per protocol period. */
    void round() {
        periods++;
        var live = members.states().live();
        if (live.size() == 0) {
            contactSeeds();
        } else if (periods % PERIODS_BETWEEN_COMPARISONS == 0) {
            live.sample(1, _ -> true)
                    .forEach(
                            each -> compareWith(each, members.states().digests().toCompare()));
        }
        if (periods % PERIODS_BETWEEN_SEARCHES == 0) {
            contactFailedMember();
            contactRandomSeed();
        }
    }

    private void contactFailedMember() {
        members.states()
                .randomFailed()
                // Another process may have taken over the address.
                .filter(each -> members.states().liveAt(each.address()).isEmpty())
                .ifPresent(each -> compareWith(each, members.states().digests().total()));
    }

    /** Reunites two halves of a cluster that started separately or have forgotten each other. */
    private void contactRandomSeed() {
        if (!seeds.isEmpty()) {
            var seed = seeds.get(random.nextInt(seeds.size()));
            if (members.states().liveAt(seed).isEmpty()) {
                // The seed may already be a member under another name.
                effects.send(seed, new Compare(self, members.states().digests().toCompare(), members.piggyback()));
            }
        }
    }

    private void compareWith(Peer peer, List<Long> digests) {
        effects.send(peer.address(), new Compare(self, digests, members.piggybackFor(peer)));
    }

    void onCompare(Compare compare) {
        var from = compare.from();
        long differences = members.states().isLive(from)
                ? members.states().digests().differences(compare.digests())
                : MembershipDigest.ALL;
        if (differences != 0) {
            sendState(from.address(), differences, differences);
        }
    }

    void onState(State state) {
        if (state.wanted() != 0) {
            sendState(state.from().address(), state.wanted(), 0);
        }
    }

    private void sendState(NodeAddress to, long buckets, long wanted) {
        var rumors = members.states().rumors(buckets);
        int from = 0;
        do {
            var batch = rumors.subList(from, Math.min(rumors.size(), from + MAX_RUMORS_PER_MESSAGE));
            effects.send(to, new State(self, from == 0 ? wanted : 0, batch));
            from += MAX_RUMORS_PER_MESSAGE;
        } while (from < rumors.size());
    }
}
