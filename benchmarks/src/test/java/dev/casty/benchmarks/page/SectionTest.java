package dev.casty.benchmarks.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.benchmarks.fork.Spread;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class SectionTest {
    @Test
    void aSummaryLeavesTheRangesToItsDetails() {
        var table = new Table(List.of("Operation", "Rate"));
        table.row(List.of(
                "an ask (node to node)",
                NumberFormats.compared(spread(900e3, 1e6, 1.2e6), spread(500e3), NumberFormats::rate)));

        var section = Section.summarizing(table, 0);

        assertThat(section.markdown()).endsWith("| an ask (node to node) | **2.00×** 1.00 M |\n");
        assertThat(section.csv()).endsWith("\"an ask (node to node)\",\"2.00× 1.00 M (900 k to 1.20 M)\"\n");
    }

    private static Spread spread(double... values) {
        var spread = new Spread();
        DoubleStream.of(values).forEach(spread::add);
        return spread;
    }
}
