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

/** Mistakes that are made in actors: a test with many seeds finds each, and tells a story that shows it. */
class FoundBugsTest {
    private static final String SEED = "casty.seed";

    /** Runs a test that is expected to fail, and returns what it says. */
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

    /** Finds the bug, and checks that the printed seed tells the same story again. */
    private static String storyOf(Class<?> test) {
        var story = failureOf(test, "");
        var option = "-D" + SEED + "=";
        var seed = story.substring(story.indexOf(option) + option.length()).strip();
        assertThat(failureOf(test, seed)).isEqualTo(story);
        return story;
    }

    /** Holds a story to the one in the guide; {@code -Dcasty.rewrite=true} makes it so. */
    private static void isInTheGuide(String story, String name) throws IOException {
        var file = Path.of("testing/src/test/resources", name);
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.writeString(file, story);
        }
        assertThat(story).isEqualTo(Files.readString(file));
    }

    @Test
    void anUpdateThatIsLostBetweenTwoAsks() throws IOException {
        var story = storyOf(LostUpdate.class);
        assertThat(story)
                .containsSubsequence(
                        "/anna -> /account  Balance[] = 0",
                        "/ben -> /account   Balance[] = 0",
                        "/anna -> /account  Write[balance=10]",
                        "/ben -> /account   Write[balance=20]");
        isInTheGuide(story, "lost-update.txt");
    }

    @Test
    void aChargeThatIsMadeAgainAfterACrash() throws IOException {
        var story = storyOf(DoubleCharge.class);
        assertThat(story)
                .containsSubsequence(
                        "/order -> /bank  Charge[amount=20]",
                        "the process is killed",
                        "/order -> /bank  Charge[amount=20]");
        isInTheGuide(story, "double-charge.txt");
    }

    @Test
    void aTimerThatIsForgottenAfterARestart() {
        assertThat(storyOf(ForgottenTimer.class))
                .containsSubsequence(
                        "/session                 sets a timer for Expire[]",
                        "/session fails with IllegalStateException: the statistics are down",
                        "/session begins anew",
                        "IsOpen[] = true")
                .containsOnlyOnce("sets a timer");
    }

    @Test
    void anAnswerOfANodeThatHasLostItsPlace() {
        assertThat(storyOf(TwoStocks.class))
                .containsSubsequence("-> /stock@node-2  Take[] = 2", "is cut off", "-> /stock@node-0  Take[] = 2");
    }
}
