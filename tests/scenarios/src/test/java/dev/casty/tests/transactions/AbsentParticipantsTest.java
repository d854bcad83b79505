package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Slow;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A query in a block holds the participants that have no state, but doesn't create them. */
class AbsentParticipantsTest {
    /** Enough for some to be on the caller's node, and some on others. */
    private static final int MEMBERS = 6;

    enum Storage {
        ONE_PROCESS,
        CLUSTER;

        void run(Consumer<Deployment> test) {
            if (this == CLUSTER) {
                Deployment.simulatedCluster(1, test);
            } else {
                Deployment.simulated(1, test);
            }
        }
    }

    @Actor
    @Durable
    @Keyed("tx_member")
    @Prefix("AbsentMember")
    static final class Member {
        record Add(int points) {}

        record Activations() {}

        record Leave() {}

        private static final Set<String> FAILS_ONCE = ConcurrentHashMap.newKeySet();

        final String name;
        int points;
        int activations;

        Member(String name) {
            this.name = name;
        }

        @OnStart
        void start() {
            if (FAILS_ONCE.remove(name)) {
                throw new IllegalStateException("the directory is down");
            }
            activations++;
        }

        @On
        int add(Add order) {
            points += order.points();
            return points;
        }

        @On
        int activations(Activations question) {
            return activations;
        }

        @On
        void leave(Leave order, AbsentMemberContext ctx) {
            ctx.deleteState();
        }
    }

    /** Its names sort before those of the members. */
    @Actor
    @Durable
    @Keyed("tx_guest")
    @Prefix("AbsentGuest")
    static final class Guest {
        record Sponsor() {}

        final int number;
        int sponsorPoints;

        Guest(int number) {
            this.number = number;
        }

        @OnStart
        void start(AbsentGuestContext ctx) {
            sponsorPoints = rewardSponsor(ctx.system());
        }

        private int rewardSponsor(ActorSystem system) {
            return member(system, number).ask(new Member.Add(1));
        }

        @On
        int sponsor(Sponsor question) {
            return sponsorPoints;
        }
    }

    /** Like {@link Guest}, but doesn't wait for its sponsor, and only asks the first caller. */
    @Actor
    @Durable
    @Keyed("tx_caller")
    @Prefix("AbsentCaller")
    static final class Caller {
        record Visits() {}

        final int number;
        int visits;

        Caller(int number) {
            this.number = number;
        }

        @OnStart
        void start(AbsentCallerContext ctx) {
            visits++;
            member(ctx.system(), number).send(new Member.Add(1));
            if (number > 0) {
                AbsentCallerRef.of(ctx, 0).ask(new Visits());
            }
        }

        @On
        int visits(Visits question) {
            return visits;
        }
    }

    /** Every other transaction has an id. */
    private static TransactionBuilder transaction(ActorSystem system, int number) {
        var builder = system.transaction(member(system, number));
        return number % 2 == 0 ? builder : builder.once("order");
    }

    private static AbsentMemberRef member(ActorSystem system, int number) {
        return AbsentMemberRef.of(system, "m" + number);
    }

    private static boolean exists(ActorSystem system, int number) {
        return AbsentMemberRef.find(system, "m" + number).isPresent();
    }

    private static void assertNoneIsFound(ActorSystem system) {
        assertThat(IntStream.range(0, MEMBERS))
                .noneMatch(each -> transaction(system, each).call(tx -> exists(system, each)));
    }

    private static void assertAnAskCreatesEach(ActorSystem system) {
        for (int number : IntStream.range(0, MEMBERS).toArray()) {
            int points = transaction(system, number)
                    .call(tx -> exists(system, number)
                            ? -1
                            : member(system, number).within(tx).ask(new Member.Add(5)));

            assertThat(points).isEqualTo(5);
            assertThat(exists(system, number)).isTrue();
            assertThat(member(system, number).ask(new Member.Activations())).isOne();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQueryCreatesNoParticipant(Storage storage) {
        storage.run(app -> {
            assertNoneIsFound(app.system());
            assertNoneIsFound(app.system());
            app.sleep().accept(Duration.ofMinutes(30));
            assertNoneIsFound(app.system());
            app.restart().run();

            assertThat(AbsentMemberRef.all(app.system())).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aQueryRevivesNoDeletedParticipant(Storage storage) {
        storage.run(app -> {
            IntStream.range(0, MEMBERS)
                    .forEach(each -> member(app.system(), each).ask(new Member.Leave()));

            assertNoneIsFound(app.system());
            app.sleep().accept(Duration.ofMinutes(30));
            assertNoneIsFound(app.system());
            assertAnAskCreatesEach(app.system());
        });
    }

    @ParameterizedTest
    @EnumSource
    void anAskAfterTheQueryStartsTheParticipantOnce(Storage storage) {
        storage.run(app -> {
            assertAnAskCreatesEach(app.system());
            app.restart().run();

            assertThat(AbsentMemberRef.all(app.system()).map(each -> each.ask(new Member.Add(0))))
                    .hasSize(MEMBERS)
                    .containsOnly(5);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aStartHookThatFailsIsRepeatedWithinTheHold(Storage storage) {
        storage.run(app -> {
            Member.FAILS_ONCE.add("m0");

            assertAnAskCreatesEach(app.system());
        });
    }

    @ParameterizedTest
    @EnumSource
    void anAbortUndoesTheAskButNotTheStartHook(Storage storage) {
        storage.run(app -> {
            var member = member(app.system(), 0);

            assertThatThrownBy(() -> transaction(app.system(), 0).run(tx -> {
                        assertThat(exists(app.system(), 0)).isFalse();
                        member.within(tx).ask(new Member.Add(5));
                        throw new IllegalStateException("declined");
                    }))
                    .hasMessage("declined");

            assertThat(member.ask(new Member.Add(0))).isZero();
            assertThat(member.ask(new Member.Activations())).isPositive();
        });
    }

    @ParameterizedTest
    @EnumSource
    void anAbsentParticipantIsHeldUntilTheTransactionEnds(Storage storage) {
        storage.run(app -> {
            var system = app.system();
            var add = new Puppet.Act(ctx -> member(system, 0).send(new Member.Add(5)));
            system.actor("rival", PuppetRef.spec(new Script()))
                    .ask(new Puppet.Act(ctx -> ctx.schedule(Duration.ofSeconds(2), add)));

            transaction(system, 0).timeout(Duration.ofMinutes(1)).run(tx -> {
                assertThat(exists(system, 0)).isFalse();
                app.sleep().accept(Duration.ofSeconds(3));
                assertThat(exists(system, 0)).isFalse();
            });

            assertThat(member(system, 0).ask(new Member.Add(0))).isEqualTo(5);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aStartHookThatAsksALaterParticipantRunsBeforeThatOneIsHeld(Storage storage) {
        storage.run(app -> IntStream.range(0, MEMBERS).forEach(number -> {
            var system = app.system();
            var guest = AbsentGuestRef.of(system, number);
            var member = member(system, number);

            int sponsorPoints = system.transaction(guest, member).call(tx -> {
                assertThat(exists(system, MEMBERS)).isFalse();
                assertThat(member.within(tx).ask(new Member.Add(5))).isEqualTo(6);
                return guest.within(tx).ask(new Guest.Sponsor());
            });

            assertThat(sponsorPoints).isOne();
        }));
    }

    @ParameterizedTest
    @EnumSource
    void aStartHookThatWaitsForNoParticipantDoesNotRunForAQuery(Storage storage) {
        storage.run(app -> {
            var system = app.system();
            var transaction =
                    system.transaction(AbsentCallerRef.of(system, 1), AbsentCallerRef.of(system, 2), member(system, 1));

            transaction.run(tx -> assertThat(AbsentCallerRef.find(system, 1)).isEmpty());
        });
    }

    @Test
    @Slow
    void theLookupOfAnIdOnPostgresCreatesNoParticipant() {
        Deployment.postgres(1, app -> {
            assertNoneIsFound(app.system());
            assertAnAskCreatesEach(app.system());
        });
    }
}
