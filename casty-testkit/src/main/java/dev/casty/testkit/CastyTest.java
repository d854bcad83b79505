package dev.casty.testkit;

import dev.casty.testkit.junit.SeededTemplate;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a JUnit test that runs as a deterministic simulation in virtual time. It requires JUnit 5.12 or later. The test
 * method declares either a {@link Simulation} parameter, for a single system with an in-memory journal, or a
 * {@link ClusterSimulation} parameter. It can also take the simulation's {@link Chance}, which must follow a
 * {@code ClusterSimulation} parameter, or the {@link dev.casty.ActorSystem} of a {@code Simulation}.
 * {@code @BeforeEach} and {@code @AfterEach} methods can declare the same parameters, and receive the same instances.
 *
 * <pre>{@code
 * @CastyTest(seeds = 1000)
 * void noDepositIsLost(Simulation sim) {
 *     ...
 * }
 * }</pre>
 *
 * <p>The test runs once per seed, each time with a different schedule, until a run fails. That run is shrunk by
 * removing random choices. The failure message shows the trace, and the seed with which to replay it: pass
 * {@code -Dcasty.seed=...}, or set the environment variable {@code CASTY_SEED}. {@code -Dcasty.seeds=N} overrides the
 * number of seeds in every test that has more than one.
 *
 * <p>If the test has a fixture (instance fields, {@code @BeforeEach} or {@code @AfterEach} methods, other extensions or
 * injected parameters), JUnit sets it up for each run and reports each run separately, as for a
 * {@code @RepeatedTest}. Such a test is shrunk only if it has several seeds. A test without a fixture is reported once.
 *
 * <p>The annotation can be combined with {@code @ParameterizedTest}, unless the test has both a fixture and several
 * seeds. The simulation's parameters then follow the test's own.
 *
 * @since 0.1.0
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@SeededTemplate
public @interface CastyTest {
    /** The number of runs. The runs use consecutive seeds, starting at 1. */
    int seeds() default 1;

    /** The initial number of nodes in a {@link ClusterSimulation}. */
    int nodes() default 3;

    /** Whether the nodes of a {@link ClusterSimulation} share one journal, which simulates a database. */
    boolean sharedJournal() default false;
}
