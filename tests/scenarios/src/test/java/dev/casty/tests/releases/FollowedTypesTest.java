package dev.casty.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.MemoryJournal;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pending {@code Emitted} deliveries keep their type when their follower gains or loses a handler for another one. */
class FollowedTypesTest {
    private static final String PROGRAM = """
        @Actor @Durable @Keyed("shop") @Emits(value = Shop.Sold.class, to = Audit.class) final class Shop {
            record Sold(int cents) {}
            Shop(String name) {}
            @On void sell(Sold event, ShopContext ctx) { ctx.emit(event); }
        }

        @Actor @Durable @Emits(value = Till.Opened.class, to = Audit.class) final class Till {
            record Opened(int cents) {}
            @On void open(Opened event, TillContext ctx) { ctx.emit(event); }
        }

        @Actor @Keyed("audit") final class Audit {
            private final World world;
            Audit(@Provided World world) { this.world = world; }
            @On void opened(Emitted<Till.Opened> emitted) { world.log("" + emitted.event()); }
            @On void sold(Emitted<Shop.Sold> emitted) { world.log("" + emitted.event()); }
        }

        final class Main {
            static void act(Simulation simulation) { ShopRef.of(simulation.system(), "a").ask(new Shop.Sold(5)); }
            static void report(Simulation simulation, World world) {}
        }
        """;

    @TempDir
    static Path folder;

    private static Release single;
    private static Release several;

    @BeforeAll
    static void compile() {
        single = Release.compile(
                folder,
                PROGRAM.replace("Opened.class, to = Audit.class", "Opened.class")
                        .replace("@On void opened", "void opened"));
        several = Release.compile(folder, PROGRAM);
    }

    @Test
    void anEventThatWasStoredWithoutItsTypeIsIdentifiedByItsEmitter() {
        var journal = new MemoryJournal();
        single.actDuringOutage(journal);

        assertThat(several.recover(journal).stored()).containsExactly("Sold[cents=5]");
    }

    @Test
    void aFollowerWithOneTypeLeftReadsEventsThatWereStoredWithTheirType() {
        var journal = new MemoryJournal();
        several.actDuringOutage(journal);

        assertThat(single.recover(journal).stored()).containsExactly("Sold[cents=5]");
    }
}
