package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.Result;
import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that unstashed messages outlive a stop or a deletion as queued ones do. */
class UnstashedMessagesTest {
    private static final Duration MOMENT = Duration.ofMillis(500);
    private static final Duration LONG = Duration.ofMinutes(1);

    /** The guest who locks the room again. */
    private static final String LOCKSMITH = "locksmith";

    enum Way {
        ASK,
        SEND,
        ONCE,
        CALL,
        DELIVERY,
        DELIVERY_TO_EXISTING,
        REMINDER
    }

    enum Exit {
        STOP,
        DELETE
    }

    record Lock() {}

    record Enter(String guest) {}

    record Remind(Enter enter) {}

    record Unlock(Exit exit, boolean isForAll) {}

    record Guests() {}

    record Bring(Way way, Enter enter) {}

    /** Stashes its guests while it is locked. */
    @Actor
    @Durable
    @Keyed("turn_room")
    @Prefix("Room")
    static final class Room {
        boolean isLocked;
        List<String> guests = new ArrayList<>();

        Room(String name) {}

        @On
        void lock(Lock order) {
            isLocked = true;
        }

        @On
        void remind(Remind order, RoomContext ctx) {
            ctx.remind("visit", Duration.ZERO, order.enter());
        }

        @On
        void enter(Enter enter, RoomContext ctx) {
            if (isLocked) {
                ctx.stash();
            } else {
                guests.add(enter.guest());
                isLocked = enter.guest().equals(LOCKSMITH);
            }
        }

        @On
        void unlock(Unlock order, RoomContext ctx) {
            isLocked = false;
            if (order.isForAll()) {
                ctx.unstashAll();
            } else {
                ctx.unstash();
            }
            switch (order.exit()) {
                case STOP -> ctx.stop();
                case DELETE -> ctx.deleteState();
            }
        }

        @On
        List<String> guests(Guests query) {
            return List.copyOf(guests);
        }
    }

    @Actor
    @Durable
    @Keyed("turn_porter")
    @Prefix("Porter")
    static final class Porter {
        RoomRef room;

        record Serve(RoomRef room) {}

        Porter(String name) {}

        @On
        void serve(Serve order) {
            room = order.room();
        }

        @On
        void bring(Bring order, PorterContext ctx) {
            switch (order.way()) {
                case CALL -> ctx.call(room, order.enter(), LONG);
                case DELIVERY_TO_EXISTING -> ctx.deliverToExisting(room).send(order.enter());
                default -> ctx.deliverTo(room).send(order.enter());
            }
        }

        @OnResult(Room.class)
        void entered(Enter enter, Result<Void> result) {}
    }

    /** A locked room, whose guests are named after the way in which they come. */
    private static final class Hotel {
        final ActorSystem system;
        final Consumer<Duration> advance;
        final RoomRef room;
        final List<CompletableFuture<?>> replies = new ArrayList<>();
        final List<Object> deadLetters = new ArrayList<>();

        Hotel(ActorSystem system, Consumer<Duration> advance, RoomRef room) {
            this.system = system;
            this.advance = advance;
            this.room = room;
            room.ask(new Lock());
        }

        static Hotel of(Simulation simulation) {
            var hotel = new Hotel(simulation.system(), simulation::advance, RoomRef.of(simulation.system(), "1"));
            hotel.observe(simulation.system());
            return hotel;
        }

        static Hotel of(ClusterSimulation cluster) {
            var hotel = new Hotel(cluster.node(0), cluster::advance, RoomRef.of(cluster.node(0), "1"));
            for (int node = 0; node < cluster.size(); node++) {
                hotel.observe(cluster.node(node));
            }
            return hotel;
        }

        static void run(Storage storage, Consumer<Hotel> test) {
            storage.simulate(1, simulation -> test.accept(of(simulation)), cluster -> test.accept(of(cluster)));
        }

        private void observe(ActorSystem node) {
            node.events().subscribe(SystemEvent.DeadLetter.class, each -> deadLetters.add(each.message()));
        }

        void stash(Way... ways) {
            for (var way : ways) {
                var enter = new Enter(way.name());
                switch (way) {
                    case ASK -> replies.add(room.askAsync(enter, LONG));
                    case SEND -> room.send(enter);
                    case ONCE -> replies.add(room.once("id").askAsync(enter, LONG));
                    case REMINDER -> room.ask(new Remind(enter));
                    case CALL, DELIVERY, DELIVERY_TO_EXISTING -> {
                        var porter = PorterRef.of(system, way.name());
                        porter.ask(new Porter.Serve(room));
                        porter.ask(new Bring(way, enter));
                    }
                }
                advance.accept(MOMENT);
            }
        }

        List<String> settledGuests() {
            advance.accept(LONG);
            return room.ask(new Guests());
        }
    }

    static Stream<Arguments> storagesAndExits() {
        return Stream.of(Storage.values())
                .flatMap(storage -> Stream.of(Exit.values()).map(exit -> Arguments.of(storage, exit)));
    }

    @ParameterizedTest
    @MethodSource("storagesAndExits")
    void unstashedMessagesAreHandledInOrderBeforeTheMailbox(Storage storage, Exit exit) {
        Hotel.run(storage, hotel -> {
            hotel.stash(Way.DELIVERY, Way.CALL, Way.ASK, Way.ONCE, Way.SEND);

            hotel.room.send(new Unlock(exit, true));
            hotel.room.send(new Enter("queued"));

            assertThat(hotel.settledGuests()).containsExactly("DELIVERY", "CALL", "ASK", "ONCE", "SEND", "queued");
            assertThat(hotel.replies).allSatisfy(each -> assertThat(each).isCompleted());
            assertThat(hotel.deadLetters).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aRequestThatTheNextInstanceStashesAgainKeepsItsPlace(Exit exit) {
        Hotel.run(Storage.FILE, hotel -> {
            hotel.room.askAsync(new Enter(LOCKSMITH), LONG);
            hotel.stash(Way.ONCE, Way.ASK, Way.SEND);
            hotel.room.ask(new Unlock(exit, true));
            hotel.advance.accept(MOMENT);

            hotel.room.ask(new Unlock(exit, true));

            assertThat(hotel.settledGuests()).endsWith("ONCE", "ASK", "SEND");
        });
    }

    @ParameterizedTest
    @EnumSource
    void inOneProcessADeliveryKeepsItsPlaceAmongTheOtherMessages(Exit exit) {
        Hotel.run(Storage.FILE, hotel -> {
            hotel.stash(Way.ASK, Way.DELIVERY, Way.SEND);

            hotel.room.ask(new Unlock(exit, true));

            assertThat(hotel.room.ask(new Guests())).containsExactly("ASK", "DELIVERY", "SEND");
        });
    }

    @ParameterizedTest
    @EnumSource
    void anUnstashedDeliveryBeginsTheNextIncarnationByItself(Storage storage) {
        Hotel.run(storage, hotel -> {
            hotel.stash(Way.DELIVERY);

            hotel.room.ask(new Unlock(Exit.DELETE, true));
            hotel.advance.accept(Duration.ofSeconds(1));

            assertThat(RoomRef.find(hotel.system, "1")).isPresent();
            assertThat(hotel.settledGuests()).containsExactly("DELIVERY");
        });
    }

    @ParameterizedTest
    @EnumSource
    void messagesThatAreStillStashedEndWithTheIncarnation(Storage storage) {
        Hotel.run(storage, hotel -> {
            hotel.stash(Way.SEND, Way.DELIVERY, Way.ASK);

            hotel.room.ask(new Unlock(Exit.DELETE, false));

            assertThat(hotel.settledGuests()).containsExactly("SEND");
            assertThat(hotel.deadLetters).containsExactly(new Enter("DELIVERY"));
            assertThat(hotel.replies.getFirst().exceptionNow()).isInstanceOf(ActorStoppedException.class);
        });
    }

    @ParameterizedTest
    @MethodSource("storagesAndExits")
    void aReminderAndADeliveryToAnExistingActorOutliveOnlyAStop(Storage storage, Exit exit) {
        Hotel.run(storage, hotel -> {
            hotel.stash(Way.DELIVERY_TO_EXISTING, Way.REMINDER);

            hotel.room.ask(new Unlock(exit, true));

            if (exit == Exit.STOP) {
                assertThat(hotel.settledGuests()).containsExactly("DELIVERY_TO_EXISTING", "REMINDER");
            } else {
                assertThat(hotel.settledGuests()).isEmpty();
                assertThat(hotel.deadLetters).containsExactly(new Enter("DELIVERY_TO_EXISTING"));
                assertThat(RoomRef.find(hotel.system, "1")).isEmpty();
            }
        });
    }

    @Test
    void aTransactionCanUnstashAndDelete() {
        Hotel.run(Storage.FILE, hotel -> {
            hotel.stash(Way.DELIVERY, Way.SEND);

            hotel.system.transaction(hotel.room).run(tx -> hotel.room.within(tx).ask(new Unlock(Exit.DELETE, true)));

            assertThat(hotel.settledGuests()).containsExactly("DELIVERY", "SEND");
        });
    }

    @Test
    void anActorWithoutAKeyIsCreatedAgainForAnUnstashedDelivery() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var hotel = new Hotel(
                    simulation.system(), simulation::advance, simulation.actor("suite", RoomRef.spec("suite")));
            hotel.stash(Way.DELIVERY);

            hotel.room.ask(new Unlock(Exit.DELETE, true));
            simulation.advance(LONG);

            assertThat(simulation.actor("suite", RoomRef.spec("suite")).ask(new Guests()))
                    .containsExactly("DELIVERY");
        });
    }

    @Test
    void anUnstashedDeliveryIsHandledExactlyOnceWhereverTheProcessCrashes() {
        int crashes = Simulation.crashAtEveryCommit(
                simulation -> {
                    var hotel = Hotel.of(simulation);
                    hotel.stash(Way.DELIVERY);
                    hotel.room.send(new Unlock(Exit.DELETE, true));
                },
                LONG,
                simulation -> {
                    var room = RoomRef.of(simulation.system(), "1");
                    room.ask(new Unlock(Exit.STOP, true));
                    assertThat(room.ask(new Guests())).containsExactly("DELIVERY");
                });

        assertThat(crashes).isGreaterThan(1);
    }
}
