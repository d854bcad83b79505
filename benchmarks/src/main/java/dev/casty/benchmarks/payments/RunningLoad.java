package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.CompilerTime;
import dev.casty.benchmarks.subject.Callers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** The callers of one turn inside a fork, which keep paying while bursts are measured. */
final class RunningLoad {
    private final PaymentTraffic traffic;
    private final PaymentLoad load;
    private final Callers callers;

    private record Sample(long nanos, long payments, long cpuNanos, long compilerMillis) {}

    RunningLoad(PaymentTraffic traffic, PaymentLoad load, int callerCount, int accounts) {
        this.traffic = traffic;
        this.load = load;
        callers = new Callers(callerCount, caller -> {
            traffic.payAtRandom(caller, load, accounts);
            return true;
        });
    }

    /** Reports this JVM's metrics for the next seconds. */
    void observe(int seconds) throws InterruptedException {
        callers.takeLatencyNanos();
        var start = sample();
        Thread.sleep(Duration.ofSeconds(seconds));
        var end = sample();
        var latencyNanos = callers.takeLatencyNanos();
        double payments = (double) (end.payments - start.payments);
        double nanos = (double) (end.nanos - start.nanos);
        Metric.RATE.print(payments * 1e9 / nanos);
        Metric.MEDIAN.print(latencyNanos.getValueAtPercentile(50) / 1e6);
        Metric.P99.print(latencyNanos.getValueAtPercentile(99) / 1e6);
        Metric.JVM_CPU.print((end.cpuNanos - start.cpuNanos) / 1e3 / payments);
        Metric.COMPILER.print((end.compilerMillis - start.compilerMillis) * 1e6 / nanos);
    }

    /** Like {@link #observe}, and also reports the database's counters. */
    void burst(int seconds, Connection database) throws InterruptedException, SQLException {
        var start = DatabaseCounters.sample(database);
        long earlier = traffic.completed();
        observe(seconds);
        var end = DatabaseCounters.sample(database);
        double payments = (double) (traffic.completed() - earlier);
        Metric.PER_COMMIT.print(payments / (end.commits() - start.commits()));
        Metric.WAL.print((end.walBytes() - start.walBytes()) / 1e3 / payments);
        double published = end.publishedPayments(load) - start.publishedPayments(load);
        Metric.LOOKUPS.print((end.lookups() - start.lookups()) / published);
        Metric.STATES.print((end.states() - start.states()) / published);
        Metric.ROWS.print((end.rows() - start.rows()) / published);
        Metric.EXPIRED_IDS.print((end.expiredIds() - start.expiredIds()) / published);
    }

    private Sample sample() {
        var cpu = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return new Sample(System.nanoTime(), traffic.completed(), cpu.toNanos(), CompilerTime.millis());
    }

    /** Stops the callers, and returns the number of failed calls. */
    long stop() throws InterruptedException {
        callers.stop();
        return callers.failed();
    }
}
