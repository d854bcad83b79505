package casty.samples.testing.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Checks that a test with many seeds finds each of several typical actor bugs, and prints a trace that explains it. */
class FoundBugsTest {
    private static final String SEED = "casty.seed";

    /** Runs a test that is expected to fail, and returns its failure message. */
    private static String failureOf(Class<?> test, String seed) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(test))
                .configurationParameters(seed.isEmpty() ? Map.of() : Map.of(SEED, seed))
                .build();
        LauncherFactory.create().execute(request, listener);
        var failures = listener.getSummary().getFailures();
        assertThat(failures).as("failures of " + test.getSimpleName()).hasSize(1);
        return failures.getFirst().getException().getMessage().strip() + "\n";
    }

    /** Returns the trace of the failure, after checking that the printed seed reproduces it. */
    private static String traceOf(Class<?> test) {
        var trace = failureOf(test, "");
        var option = "-D" + SEED + "=";
        var seed = trace.substring(trace.indexOf(option) + option.length()).strip();
        assertThat(failureOf(test, seed)).isEqualTo(trace);
        return trace;
    }

    /** Compares a trace with the one that the guide quotes. {@code -Dcasty.rewrite=true} updates the file. */
    private static void assertMatchesGuide(String trace, String name) throws IOException {
        var file = Path.of("src/test/resources/casty/samples/testing", name);
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.writeString(file, trace);
        }
        assertThat(trace).isEqualTo(Files.readString(file));
    }

    @Test
    void findsAnUpdateLostBetweenTwoAsks() throws IOException {
        var trace = traceOf(LostUpdate.class);
        assertThat(trace)
                .containsSubsequence(
                        "/anna -> /account  Balance[] = 0",
                        "/ben -> /account   Balance[] = 0",
                        "/anna -> /account  Write[balance=10]",
                        "/ben -> /account   Write[balance=20]");
        assertMatchesGuide(trace, "lost-update.txt");
    }

    @Test
    void findsAChargeRepeatedAfterACrash() throws IOException {
        var trace = traceOf(DoubleCharge.class);
        assertThat(trace)
                .containsSubsequence(
                        "/order -> /bank  Charge[amount=20]",
                        "the process is killed",
                        "/order -> /bank  Charge[amount=20]");
        assertMatchesGuide(trace, "double-charge.txt");
    }

    @Test
    void findsATimerLostInARestart() {
        assertThat(traceOf(ForgottenTimer.class))
                .containsSubsequence(
                        "/session                 sets a timer for Expire[]",
                        "/session fails with IllegalStateException: the statistics are down",
                        "/session restarts",
                        "IsOpen[] = true")
                .containsOnlyOnce("sets a timer");
    }

    @Test
    void findsASplitBrainAfterAPartition() {
        assertThat(traceOf(TwoStocks.class))
                .containsSubsequence("-> /stock@node-2  Take[] = 2", "is cut off", "-> /stock@node-0  Take[] = 2");
    }
}
