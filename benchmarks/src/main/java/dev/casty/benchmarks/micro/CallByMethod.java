package dev.casty.benchmarks.micro;

import dev.casty.ActorSystem;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Compares each form of a call by method with the same ask with a new record. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
public class CallByMethod {
    private static final int SENDS = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ActorSystem system = ActorSystem.create();
    private final MethodTillRef methods = system.actor("methods", MethodTillRef.spec());
    private final RecordTillRef records = system.actor("records", RecordTillRef.spec());

    @Benchmark
    public int askMethod() {
        return methods.total();
    }

    @Benchmark
    public int askRecord() {
        return records.ask(new RecordTill.Total());
    }

    @Benchmark
    public int timedMethod() {
        return methods.ask(TIMEOUT).total();
    }

    @Benchmark
    public int timedRecord() {
        return records.ask(new RecordTill.Total(), TIMEOUT);
    }

    @Benchmark
    public int asyncMethod() {
        return methods.askAsync().total().join();
    }

    @Benchmark
    public int asyncRecord() {
        return records.askAsync(new RecordTill.Total()).join();
    }

    /** The ask at the end keeps the mailbox from growing. */
    @Benchmark
    @OperationsPerInvocation(SENDS)
    public int sendMethod() {
        for (int i = 0; i < SENDS; i++) {
            methods.send().add(i);
        }
        return methods.total();
    }

    @Benchmark
    @OperationsPerInvocation(SENDS)
    public int sendRecord() {
        for (int i = 0; i < SENDS; i++) {
            records.send(new RecordTill.Add(i));
        }
        return records.ask(new RecordTill.Total());
    }

    @TearDown
    public void close() {
        system.close();
    }
}
