package dev.casty.tests.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.CapturedLog;
import dev.casty.tests.fixtures.Compiled;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a wallet that refuses a payment after booking it, with each way to select the version of the defaults. */
class SelectedDefaultsTest {
    private static final String PROGRAM = """
        import dev.casty.annotation.*;
        import dev.casty.journal.MemoryJournal;
        import dev.casty.testkit.Simulation;

        public class Program implements java.util.function.LongSupplier {
            record Pay(long euros) {}
            record GetBalance() {}

            @Actor(%s) @Durable @Prefix("Wallet")
            static final class Wallet {
                long euros = 50;

                @On void pay(Pay order, WalletContext ctx) {
                    euros -= order.euros();
                    ctx.refuse(new IllegalArgumentException("not enough money"));
                }

                @On long balance(GetBalance query) { return euros; }
            }

            long balance;

            public long getAsLong() {
                Simulation.run(1, new MemoryJournal(), simulation -> {
                    var wallet = simulation.actor("wallet", WalletRef.spec());
                    wallet.askAsync(new Pay(100));
                    balance = wallet.ask(new GetBalance());
                });
                return balance;
            }
        }
        """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(textBlock = """
        '',           -g,                 -50, 1
        '',           -Acasty.defaults=1, -50, 0
        defaults = 1, -g,                 -50, 0
        defaults = 1, -Acasty.defaults=3, -50, 0
        defaults = 3, -g,                  50, 0
        defaults = 3, -Acasty.defaults=1,  50, 0
        """)
    void theSelectedVersionAppliesAndOnlyAnImplicitOneIsLoggedOnce(
            String element, String option, long balance, int warnings) throws Exception {
        var compiled = Compiled.of(folder, Map.of("Program.java", PROGRAM.formatted(element)), "-proc:full", option)
                .requireSuccess();
        var classes = new URL[] {compiled.folder().toUri().toURL()};

        try (var log = new CapturedLog();
                var loader = new URLClassLoader(classes, getClass().getClassLoader())) {
            var program =
                    (LongSupplier) loader.loadClass("Program").getConstructor().newInstance();

            assertThat(program.getAsLong()).isEqualTo(balance);
            assertThat(program.getAsLong()).as("in a second system").isEqualTo(balance);
            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("WARN Program.Wallet runs with version 1 of the defaults"))
                    .hasSize(warnings);
        }
    }
}
