package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Records in which instance its background work runs. */
@SuppressWarnings("CASTY-0706") // never runs in a cluster
@Actor
@Durable
@Keyed("newsletter")
final class Newsletter {
    record Publish(int from, int to) {}

    record Schedule(int reader) {}

    record Mail(int reader) {}

    record Close() {}

    record Edit() {}

    record Tick() {}

    record StartTicking() {}

    record Count() {}

    record Ticks() {}

    /** The outside world of one test. */
    static final class World {
        final List<String> log = new CopyOnWriteArrayList<>();
        final Semaphore replies = new Semaphore(0);
        final AtomicInteger starts = new AtomicInteger();

        /** Runs in the start hook, and returns whether that changes the state. */
        volatile BooleanSupplier onStart = () -> false;
    }

    @Actor
    @Prefix("NewsletterMailer")
    @Keyed("newsletter_mailer")
    static final class Mailer {
        private final World world;

        Mailer(String test) {
            world = world(test);
        }

        @On
        void send(Mail mail, NewsletterMailerContext ctx) throws InterruptedException {
            world.log.add(ctx.system().name() + " " + mail.reader());
            world.replies.acquire();
        }
    }

    private static final Map<String, World> WORLDS = new ConcurrentHashMap<>();

    private final String test;
    int edits;
    final Map<String, Integer> authors = new HashMap<>();
    transient int ticks;

    Newsletter(String test, int number) {
        this.test = test;
    }

    static World world(String test) {
        return WORLDS.computeIfAbsent(test, _ -> new World());
    }

    @OnStart
    void start() {
        world(test).starts.incrementAndGet();
        edits += world(test).onStart.getAsBoolean() ? 1 : 0;
    }

    @On
    void publish(Publish order, NewsletterContext ctx) {
        for (int reader = order.from(); reader <= order.to(); reader++) {
            ctx.deliverTo(NewsletterMailerRef.of(ctx.system(), test)).send(new Mail(reader));
        }
    }

    @On
    void schedule(Schedule order, NewsletterContext ctx) {
        ctx.remind("mail", Duration.ofMillis(300), new Mail(order.reader()));
    }

    @On
    void remind(Mail mail, NewsletterContext ctx) {
        world(test).log.add(ctx.system().name() + " reminds " + mail.reader());
    }

    @On
    void close(Close order, NewsletterContext ctx) {
        ctx.deleteState();
    }

    @On
    int edit(Edit order) {
        authors.put("author " + (9 - edits), edits);
        return ++edits;
    }

    @On
    void startTicking(StartTicking order, NewsletterContext ctx) {
        ctx.self().send(new Tick());
    }

    @On
    void tick(Tick tick, NewsletterContext ctx) {
        ticks++;
        ctx.schedule(Duration.ofMillis(50), new Tick());
    }

    @On
    int ticks(Ticks query) {
        return ticks;
    }

    @On
    void count(Count order) {
        ticks++;
    }
}
