package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which handlers get the warning that they refuse after a change that is not rolled back. */
@Slow
class LateRefusalTest {
    private static final String HEADER = """
        package shop;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.util.*;
        record Pay(int cents, Recipient<String> clerk) {}
        """;

    private static final String ACTOR = """
        @Actor(refusals = IllegalStateException.class) MODE final class Till# {
            int cents;
            List<Integer> sales = new ArrayList<>();
            transient int sum;
            @On void on#(String note) { cents++; }
            @On void on#(Pay pay) { int n = pay.cents(); BODY }
            private int checked(int n) { if (n < 0) NO return n; }
            private void book(int n) { if (n == 0) { return; } sales.add(n); }
            private IllegalStateException no() { return new IllegalStateException(); }
        }
        """;

    /** The change, or {@code -} for no warning, and the handler's body. */
    private static final List<String> ROWS = """
        changes cents | cents += n; if (cents < 0) NO
        changes cents | if (--cents < 0) { throw no(); }
        changes cents | int cents = n; this.cents = cents; checked(n);
        changes sales | book(n); Optional.empty().orElseThrow(IllegalStateException::new);
        changes sales | for (int i = 0; i < n; i++) { if (i > 5) NO sales.add(i); }
        changes cents | List.of(1, 2).forEach(each -> cents += checked(each));
        changes cents | switch (n) { case 0: cents++; break; default: return; } NO
        changes sales | var _ = sales.add(n); if (sales.size() > 2) NO
        sends a message | pay.clerk().send("paid"); if (n < 0) NO
        - | if (n < 0) NO cents += n;
        - | cents = checked(n);
        - | sales.add(checked(n));
        - | if (n > 0) { cents += n; } else NO
        - | if (n > 0) { cents += n; return; } NO
        - | switch (n) { case 0 -> cents++; default -> NO }
        - | while (n-- > 0) { if (n == 5) { cents++; break; } checked(n); }
        - | if (!sales.remove((Integer) n)) NO
        - | int cents = 0; cents += n; if (cents < 0) NO
        - | cents++; throw new IllegalArgumentException();
        - | cents++; try { checked(n); } catch (IllegalStateException e) { cents--; }
        - | Runnable later = () -> { cents++; }; checked(n); later.run();
        changes sum | DURABLE sum += n; if (sum < 0) NO sales.add(n);
        changes sum | DURABLE sum += n; book(n); if (sum < 0) NO
        - | DURABLE sum += n; sales.add(n); if (sum < 0) NO
        - | DURABLE pay.clerk().send("paid"); cents += n; if (cents < 0) NO
        """.lines().toList();

    private static Compiled compiled;

    @BeforeAll
    static void compile(@TempDir Path temp) {
        var source = new StringBuilder(HEADER);
        for (int at = 0; at < ROWS.size(); at++) {
            var body = column(at, 1);
            source.append(ACTOR.replace("MODE", body.startsWith("DURABLE") ? "@Durable" : "")
                    .replace("BODY", body.replace("DURABLE", ""))
                    .replace("NO", "throw new IllegalStateException();")
                    .replace("#", String.valueOf(at)));
        }
        compiled = Compiler.JAVAC.compile(
                new Sources(temp).add("shop/Shop.java", source.toString()).files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("-Xlint:-auxiliaryclass"));
        assertThat(compiled.errors()).allMatch(each -> each.contains("-Werror"));
    }

    private static String column(int row, int index) {
        return ROWS.get(row).split("\\|", -1)[index].strip();
    }

    static IntStream rows() {
        return IntStream.range(0, ROWS.size());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void onlyAChangeOnThePathToARefusalGetsAWarning(int row) {
        var prefix = "[CASTY-0423] on" + row + " ";
        var warnings = compiled.diagnostics().stream()
                .map(each -> each.getMessage(Locale.ROOT))
                .filter(each -> each.contains(prefix));

        if (column(row, 0).equals("-")) {
            assertThat(warnings).as(ROWS.get(row)).isEmpty();
        } else {
            assertThat(warnings).as(ROWS.get(row)).singleElement().asString().contains(prefix + column(row, 0));
        }
    }
}
