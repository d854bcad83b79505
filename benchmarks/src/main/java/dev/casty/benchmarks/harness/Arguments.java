package dev.casty.benchmarks.harness;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command line of the harness, up to the first {@code --then}. {@link Options} gives it a meaning. */
@Command(
        name = "Harness",
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 120,
        description = "Lists are separated by commas, or are \"all\". Their defaults are those of docs/performance.md.",
        footer = "--then begins another selection of payments for the same JVMs, with --subject to --lead-in.")
final class Arguments {
    @Option(names = "--part", split = ",", description = "the parts to measure")
    List<String> parts = List.of();

    @Option(names = "--workload", split = ",", description = "for workloads, which becomes the default part")
    List<String> workloads = List.of();

    @Option(names = "--peer", split = ",", description = "likewise")
    List<String> peers = List.of();

    @Option(names = "--load", split = ",", description = "for carts and, except for cold and distant, http")
    List<String> loads = List.of();

    @Option(names = "--classes", description = "for carts and warm-up: measure another compiled checkout")
    @Nullable
    Path classes;

    @Option(names = "--aot", description = "for carts and warm-up: start from an AOT cache; payments add SUBJECT+aot")
    boolean aot;

    @Option(names = "--postgres", description = "a JDBC URL instead of a temporary server")
    @Nullable
    String postgres;

    @Option(names = "--forks", description = "JVMs per result; by default 3 for parts of the page, and otherwise 5")
    int forks;

    @Option(names = "--disk", description = "where file journals are written and deleted; java.io.tmpdir by default")
    Path disk = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--quick", description = "run just long enough to see that the benchmarks work")
    boolean quick;

    @Option(names = "--output", description = "the page to update; docs/performance.md for a complete run")
    @Nullable
    Path output;

    @Mixin
    PaymentSelection selection = new PaymentSelection();

    @Mixin
    PaymentMethod payments = new PaymentMethod();

    /**
     * Fills the fields of a command. One word may contain several options, because Maven passes them that way.
     *
     * @throws IllegalArgumentException if an option is unknown or has an invalid value
     */
    static ParseResult parse(Object command, String... words) {
        var line = String.join(" ", words).strip();
        try {
            return new CommandLine(command).parseArgs(line.isEmpty() ? new String[0] : line.split(" +", -1));
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static String usage() {
        return new CommandLine(new Arguments()).getUsageMessage();
    }

    static int atLeast(int min, String option, int value) {
        if (value < min) {
            throw new IllegalArgumentException("%s must be at least %d, but was %d".formatted(option, min, value));
        }
        return value;
    }
}
