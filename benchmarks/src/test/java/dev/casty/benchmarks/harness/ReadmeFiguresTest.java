package dev.casty.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReadmeFiguresTest {
    @Test
    void eachFigureIsTheMedianAndRangeOfItsRunsToTwoDigits() {
        var figures = new ReadmeFigures();
        figures.addAgainstPekko("ping-pong", 2);
        figures.addAgainstPekko("ping-pong", 12.34);
        figures.addAgainstPekko("ping-pong", 0.996);
        figures.addPayment("sagas", 2.46, 0.5, 0.0304);
        figures.addWarmUp(28, 163);

        assertThat(figures.markdown())
                .contains(
                        "| ping-pong | 2.0 (1.0–12) |\n",
                        "| sagas | 2.5 (2.5–2.5) | 0.50 (0.50–0.50) | 0.030 (0.030–0.030) |\n",
                        "28 (28–28) s in one process, and 160 (160–160) s on three nodes");
    }
}
