package dev.casty.benchmarks.harness;

import static dev.casty.benchmarks.harness.Arguments.atLeast;
import static java.util.Objects.requireNonNullElse;

import dev.casty.benchmarks.payments.PaymentCase;
import dev.casty.benchmarks.payments.PaymentOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that determine how all selections of payments are measured. */
final class PaymentMethod {
    /** These options affect no other part. */
    static final List<String> OWN = List.of("--rounds", "--burst", "--release", "--jvm", "--stored-ids");

    @Option(names = "--rounds", description = "bursts per result of payments; 3 by default")
    @Nullable
    Integer rounds;

    @Option(names = "--burst", description = "seconds per burst; 2 by default")
    @Nullable
    Integer burst;

    @Option(names = "--release", description = "also measure these jars, or this checkout, as SUBJECT+release")
    @Nullable
    Path release;

    /** Split only at commas that precede a name, because an option may contain commas of its own. */
    @Option(
            names = "--jvm",
            split = ",(?=[^,=]+=-)",
            splitSynopsisLabel = ",",
            description = "JVM options, as all=OPTION, SUBJECT=OPTION or, for a further JVM, SUBJECT+LABEL=OPTION")
    List<String> jvmOptions = List.of();

    @Option(names = "--stored-ids", description = "the request ids that stored-ids begins with; ten million by default")
    @Nullable
    Integer storedIds;

    PaymentOptions options(List<PaymentCase> cases, Arguments common) {
        return new PaymentOptions(
                cases,
                atLeast(1, "--rounds", requireNonNullElse(rounds, common.quick ? 1 : 3)),
                atLeast(1, "--burst", requireNonNullElse(burst, common.quick ? 1 : 2)),
                release,
                common.aot,
                jvmOptionsByName(),
                atLeast(0, "--stored-ids", requireNonNullElse(storedIds, common.quick ? 10_000 : 10_000_000)),
                common.quick,
                common.disk,
                common.postgres);
    }

    private Map<String, List<String>> jvmOptionsByName() {
        var byName = new LinkedHashMap<String, List<String>>();
        for (var each : jvmOptions) {
            var nameAndOption = each.split("=(?=-)", 2);
            if (nameAndOption.length < 2) {
                throw new IllegalArgumentException("--jvm must contain SUBJECT=OPTION, but was " + each);
            }
            byName.computeIfAbsent(nameAndOption[0], _ -> new ArrayList<>()).add(nameAndOption[1]);
        }
        return byName;
    }
}
