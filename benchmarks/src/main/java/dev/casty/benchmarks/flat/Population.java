package dev.casty.benchmarks.flat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.benchmarks.workload.Scenario;

/** A scenario that creates many actors and sends to all or some of them round-robin. */
final class Population implements Scenario {
    private final ActorSystem system = ActorSystem.create();
    private final Population_MemberRef[] receivers;

    Population(int live, int receivers) {
        this.receivers = new Population_MemberRef[receivers];
        var round = Round.of(live, live);
        var first = new Member.Count(round);
        for (int i = 0; i < live; i++) {
            var member = system.actor("member-" + i, Population_MemberRef.spec());
            member.send(first);
            // Spread the receivers evenly among the idle actors.
            this.receivers[(int) ((long) i * receivers / live)] = member;
        }
        round.tally().await();
    }

    @Override
    public long run(long size) {
        var round = Round.of(receivers.length, size);
        var count = new Member.Count(round);
        for (long turn = 0; turn < round.share(); turn++) {
            for (var member : receivers) {
                member.send(count);
            }
        }
        return round.tally().await();
    }

    @Override
    public void close() {
        system.close();
    }

    @Actor
    static final class Member {
        record Count(Round round) {}

        private long handled;

        @On
        void count(Count message) {
            handled = message.round.count(handled);
        }
    }
}
