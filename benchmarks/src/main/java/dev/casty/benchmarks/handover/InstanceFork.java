package dev.casty.benchmarks.handover;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.CompilerTime;
import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.postgres.PostgresJournal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A process that runs one instance after another, so that each starts with compiled code. */
public final class InstanceFork implements ParentJvm.CommandHandler {
    private @Nullable ActorSystem system;
    private @Nullable MixedLoad load;

    private InstanceFork() {}

    public static void main(String[] arguments) {
        ParentJvm.serve(InstanceFork::new);
    }

    @Override
    public void execute(List<String> words) throws InterruptedException {
        switch (words.getFirst()) {
            case "open" ->
                system = ActorSystem.builder()
                        .journal(PostgresJournal.at(words.get(1)).handover(true))
                        .build();
            case "start" -> {
                load = new MixedLoad(Objects.requireNonNull(system), Duration.parse(words.get(2)));
                load.start(Integer.parseInt(words.get(1)));
            }
            case "stop" -> Objects.requireNonNull(load).stop();
            case "drain" -> Objects.requireNonNull(load).drain();
            case "close" -> Objects.requireNonNull(system).close();
            case "compiled" -> new Reading("millis", (double) CompilerTime.millis()).print();
            default -> throw new IllegalArgumentException("unknown command " + words);
        }
    }
}
