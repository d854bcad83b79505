package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Slow
class UniqueValuesTest {
    private static final int NODES = 3;

    static final class Taken extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @Actor(refusals = Taken.class)
    @Durable
    @Keyed("tx_value")
    static final class Value {
        record Claim(int user) {}

        record Owner() {}

        int owner = -1;

        Value(String text) {}

        @On
        void claim(Claim claim) {
            if (owner >= 0) {
                throw new Taken();
            }
            owner = claim.user();
        }

        @On
        int owner(Owner question) {
            return owner;
        }
    }

    private static List<UniqueValuesTest_ValueRef> valuesOf(ActorSystem system, int race) {
        return List.of(
                UniqueValuesTest_ValueRef.of(system, "email " + race),
                UniqueValuesTest_ValueRef.of(system, "name " + race));
    }

    /** Users claim the two values in opposite orders. */
    private static boolean register(ActorSystem system, int race, int user) {
        var values =
                user % 2 == 0 ? valuesOf(system, race) : valuesOf(system, race).reversed();
        var note = NoteRef.of(system, user);
        try {
            system.transaction(values.getFirst(), values.getLast(), note)
                    .once("register " + user)
                    .run(tx -> {
                        note.within(tx).ask(new Note.Append("registered"));
                        values.forEach(each -> each.within(tx).ask(new Value.Claim(user)));
                    });
            return true;
        } catch (Taken _) {
            return false;
        }
    }

    @Test
    void everyRaceForAnEmailAndAUsernameHasOneWinner() {
        int races = Depth.of(30, 30, 1_000);
        Deployment.postgres(NODES, app -> {
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                IntStream.range(0, races).forEach(race -> {
                    var results = IntStream.range(0, NODES)
                            .mapToObj(node -> CompletableFuture.supplyAsync(
                                    () -> register(app.node().apply(node), race, race * NODES + node), threads))
                            .toList()
                            .stream()
                            .map(CompletableFuture::join)
                            .toList();
                    check(app.system(), race, results);
                });
            }
        });
        System.out.println(races + " races, each with one winner");
    }

    private static void check(ActorSystem system, int race, List<Boolean> results) {
        assertThat(results).containsOnlyOnce(true);
        int winner = race * NODES + results.indexOf(true);
        assertThat(valuesOf(system, race).stream().map(each -> each.ask(new Value.Owner())))
                .containsOnly(winner);
        for (int user = race * NODES; user < (race + 1) * NODES; user++) {
            assertThat(NoteRef.of(system, user).ask(new Note.Append(""))).isEqualTo(user == winner ? "registered" : "");
        }
    }
}
