package dev.casty.dashboard.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.dashboard.metrics.TimeSeries.Sample;
import dev.casty.dashboard.web.Json;
import org.junit.jupiter.api.Test;

class TimeSeriesTest {
    private final TimeSeries series = new TimeSeries();
    private final LatencyHistogram histogram = new LatencyHistogram();

    private void add(long timeMillis, double rate, long oldestMillis, long... latencyNanos) {
        for (long each : latencyNanos) {
            histogram.record(each);
        }
        series.add(new Sample(timeMillis, rate, histogram.drain(), new int[0], oldestMillis));
    }

    @Test
    void aPointHasTheMeanRateTheHighestAgeAndAllLatenciesOfItsStep() {
        add(0, 99, 99, 5);
        add(900_001, 10, 700, 1_000_000, 0);
        add(905_002, 30, 200, 1_020_000, Long.MAX_VALUE);

        // Bucket 40 ends at 1,024 microseconds.
        assertThat(Json.write(series.toJson(15, 910_000)).replace('"', '\''))
                .isEqualTo("{'step':15000,'points':[{'time':900000,'rate':20.0,"
                        + "'latency':{'0':1,'40':2,'127':1},'askLatency':{},'oldest':700}]}");
    }
}
