package dev.casty.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fields of a behavior are treated like the components of a record when a release lacks them. */
class UnknownBehaviorFieldsTest {
    private static final String BILL = """
        @Actor @Durable @Keyed("bill")
        final class Bill {
            record Do(String what) {}
            record Show() {}
            record Paying(long cents%s) implements Behavior {
                @On String show(Show show) { return toString(); }
                @On void on(Do order, BillContext ctx) { act(order, ctx); }
            }
            Bill(String id) {}
            @On String show(Show show) { return "open"; }
            @On void on(Do order, BillContext ctx) { act(order, ctx); }
            static void act(Do order, BillContext ctx) {
                switch (order.what()) {
                    case "pay", "owe" -> ctx.become(new Paying(100%s));
                    case "end" -> ctx.unbecome();
                    case "erase" -> ctx.erase();
                    default -> throw new IllegalArgumentException(order.what());
                }
            }
        }
        """;
    private static final String COMMANDS = """
        case "show" -> BillRef.of(system, "1").ask(new Bill.Show());
        case "do" -> { BillRef.of(system, "1").ask(new Bill.Do(words[1])); yield ""; }
        """;
    private static final String PAYING = "Paying[cents=100, tip=500, payer=Ada, debt=0]";

    private static Application earlier;
    private static Application later;

    private final MemoryJournal journal = new MemoryJournal();

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        earlier = Application.compile(folder, BILL.formatted("", ""), COMMANDS);
        later = Application.compile(
                folder,
                BILL.formatted(
                        ", long tip, @Sensitive String payer, @Required long debt",
                        ", 500, \"Ada\", order.what().equals(\"owe\") ? 7 : 0"),
                COMMANDS);
    }

    private String run(Application release, String... commands) {
        var result = new AtomicReference<>("");
        release.as(() -> {
            Simulation.run(1, journal, sim -> {
                for (var each : commands) {
                    result.set(release.run(sim.system(), each));
                }
            });
            return true;
        });
        return String.valueOf(result.get());
    }

    @Test
    void theySurviveAReadAndABehaviorOnTop() {
        run(later, "do pay");

        assertThat(run(earlier, "show")).isEqualTo("Paying[cents=100]");
        assertThat(run(later, "show")).isEqualTo(PAYING);

        run(earlier, "do pay");
        assertThat(run(later, "do end", "show")).isEqualTo(PAYING);
    }

    @Test
    void leavingTheBehaviorFailsByName() {
        run(later, "do pay");

        assertThatThrownBy(() -> run(earlier, "do end")).hasMessageContainingAll("behavior", "tip");

        assertThat(run(later, "show")).isEqualTo(PAYING);
    }

    @Test
    void anErasureRemovesOnlyTheSensitiveOnes() {
        run(later, "do pay");

        run(earlier, "do erase");

        try (var open = journal.open()) {
            assertThat(open.read("/bill-1").entries())
                    .noneMatch(each -> new String(each.payload(), StandardCharsets.ISO_8859_1).contains("Ada"));
        }
        assertThat(run(later, "show")).isEqualTo(PAYING.replace("Ada", "null"));
    }

    @Test
    void aRequiredOneKeepsTheActorFromStarting() {
        run(later, "do owe");

        assertThatThrownBy(() -> run(earlier, "show")).hasStackTraceContaining("required component debt");
    }
}
