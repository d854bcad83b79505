package dev.casty.tests.collections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MovedCollectionsTest {
    @Test
    void anActorEqualsAPlainObjectThatSkipsTheRefusedMessages() {
        Seeds.forEach(
                Depth.of(20, 100, 20_000),
                seed -> Simulation.run(seed, new MemoryJournal(), sim -> {
                    var random = new SplittableRandom(seed);
                    var plain = new Register();
                    for (int step = 0; step < 40; step++) {
                        var register = sim.system().actor("register", RegisterRef.spec());
                        var act = new Register.Act(
                                random.ints(random.nextInt(4), 0, Register.OPERATIONS)
                                        .boxed()
                                        .toList(),
                                random.nextInt(3) == 0);
                        if (act.refuses()) {
                            assertThatThrownBy(() -> register.ask(act)).isInstanceOf(Shelf.Refusal.class);
                        } else {
                            assertThat(register.ask(act)).isEqualTo(plain.act(act));
                        }
                        if (random.nextInt(10) == 0) {
                            sim.crash();
                        }
                    }
                }));
    }

    /** The open sales are stored as a list of two and the removal of the second, which the refused message adds again. */
    @Test
    void aRefusalIsRolledBackIfItRecreatesAnEarlierValue() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var register = sim.system().actor("register", RegisterRef.spec());
            register.ask(new Register.Act(List.of(1, 1, 4, 0, 0, 3, 0), false));
            register.ask(new Register.Act(List.of(2), false));
            var before = register.ask(new Register.Act(List.of(5, 2), false));

            assertThatThrownBy(() -> register.ask(new Register.Act(List.of(0, 2, 1), true)))
                    .isInstanceOf(Shelf.Refusal.class);

            assertThat(register.ask(new Register.Act(List.of(), false))).isEqualTo(before);
        });
    }
}
