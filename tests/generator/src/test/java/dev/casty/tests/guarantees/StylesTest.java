package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Notation;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.RetryLimit;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.release.Style;
import dev.casty.tests.guarantees.trace.Observation.Stuck;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs generated programs with message records and with methods, which must be indistinguishable. */
@Isolated("redirects Casty's log")
class StylesTest {
    /** The length is prime, so that a storage lines up with no other choice of a seed. Clusters take the longest. */
    private static final List<Storage> STORAGES = List.of(
            Storage.MEMORY,
            Storage.DATABASE,
            Storage.FILE,
            Storage.SHARED,
            Storage.MEMORY,
            Storage.DATABASE,
            Storage.REPLICAS);

    private static final int SEEDS = Depth.of(7, 14, 2_000);

    /** Each release and each retry limit takes two compilations, which only a long run can afford. */
    private static final boolean HAS_ALL_RELEASES = Depth.of(0, 0, 1) > 0;

    /** Checking for leftovers would delete all states before they are compared. */
    private static final Set<Kind> AWAITED = Selection.ALL
            .ignoring(Set.of(Kind.RECORD_REMAINS, Kind.READ_LEAVES_RECORD, Kind.LARGE_VALUE_REMAINS))
            .kinds();

    private static final int EXCERPT = 150;

    private record Run(Trace trace, List<String> stored) {
        static Run of(Program program, Style style) {
            var stored = new StoredBytes();
            var trace = Runner.run(program, AWAITED, style, stored);
            return new Run(
                    trace, stored.items().stream().map(FailureTexts::maskStored).toList());
        }

        /** Leaves out the log, because some warnings are logged only once in a JVM. */
        List<String> results() {
            return trace.observations().stream()
                    .filter(each -> !(each instanceof Warning))
                    .map(each -> each instanceof Stuck ? FailureTexts.mask(each.toString()) : each.toString())
                    .toList();
        }
    }

    private final Coverage coverage = new Coverage();

    @Test
    void methodsGiveTheSameResultsAndStoreTheSameBytesAsRecords() {
        long runs = Seeds.forEach(SEEDS, seed -> {
            var program = generate(seed);

            var records = Run.of(program, Style.RECORDS);
            var methods = Run.of(program, Style.METHODS);

            assertSame("result", program, records.results(), methods.results());
            assertSame("stored item", program, records.stored(), methods.stored());
            coverage.add(methods.trace());
            coverage.addStored(methods.stored());
        });

        System.out.println(runs + " seeds in both styles: " + coverage);
        Seeds.checkSample(
                runs,
                () -> assertThat(coverage.of("stored items with a delivery")).isPositive());
    }

    private static Program generate(long seed) {
        var features = EnumSet.allOf(Feature.class);
        features.removeIf(each -> each == Feature.DEPLOY && !HAS_ALL_RELEASES);
        var program = new Checker(new Selection(features, Selection.ALL.faults(), AWAITED))
                .generate(STORAGES.get(Math.floorMod(seed, STORAGES.size())), seed);
        return HAS_ALL_RELEASES ? program : program.withRetryLimit(RetryLimit.NONE);
    }

    /** Reports only the first difference, because the others usually follow from it. */
    private static void assertSame(String what, Program program, List<String> records, List<String> methods) {
        for (int i = 0; i < Math.max(records.size(), methods.size()); i++) {
            var expected = i < records.size() ? records.get(i) : "nothing";
            var actual = i < methods.size() ? methods.get(i) : "nothing";
            if (!actual.equals(expected)) {
                int at = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
                throw new AssertionError("%s %d differs at character %d%nrecords: %s%nmethods: %s%n%s"
                        .formatted(what, i, at, excerpt(expected, at), excerpt(actual, at), Notation.print(program)));
            }
        }
    }

    private static String excerpt(String text, int middle) {
        return text.substring(Math.max(0, middle - EXCERPT), Math.min(text.length(), middle + EXCERPT))
                .replaceAll("[^ -~]", ".");
    }
}
