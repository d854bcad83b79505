package dev.casty.benchmarks.topics;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Subject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Publishes for each command {@code run SECONDS}, in batches that must each reach all subscribers before the next
 * begins. Its arguments are a {@link Subject} and a folder.
 */
final class TopicFork implements ParentJvm.CommandHandler {
    static final String RATE = "rate";
    static final String COPIES = "copies";

    private static final int BATCH = 50;
    private static final String TEXT = "x".repeat(32);

    /** Large enough that headers and heartbeats hardly count when the traffic is divided by it. */
    private static final String LARGE_TEXT = "x".repeat(32_000);

    private static final int LARGE_BATCH = 4;

    private final Audience audience = new Audience();
    private final Broadcast broadcast;
    private final int remoteNodes;
    private long published;

    private TopicFork(Deployment deployment) throws InterruptedException, ExecutionException {
        remoteNodes = deployment.ports().size() - 1;
        broadcast = deployment.subject() == Subject.PEKKO
                ? new PekkoBroadcast(deployment, audience)
                : new CastyBroadcast(deployment, audience);
    }

    public static void main(String[] args) {
        ParentJvm.serve(() -> new TopicFork(Deployment.create(Subject.valueOf(args[0]), "", Path.of(args[1]))));
    }

    @Override
    public void execute(List<String> words) throws InterruptedException {
        long nanos = TimeUnit.SECONDS.toNanos(Long.parseLong(words.get(1)));
        long before = published;
        long start = System.nanoTime();
        do {
            publish(BATCH, TEXT);
        } while (System.nanoTime() - start < nanos);
        new Reading(RATE, (published - before) * 1e9 * Audience.SIZE / (System.nanoTime() - start)).print();
        new Reading(COPIES, copiesPerNode()).print();
    }

    private double copiesPerNode() throws InterruptedException {
        long before = broadcast.remoteBytes();
        publish(LARGE_BATCH, LARGE_TEXT);
        return (broadcast.remoteBytes() - before) / ((double) LARGE_BATCH * LARGE_TEXT.length() * remoteNodes);
    }

    private void publish(int events, String text) throws InterruptedException {
        audience.expect(published + events);
        for (int left = events; left > 0; left--) {
            broadcast.publish(new Quote(++published, text));
        }
        audience.await();
    }
}
