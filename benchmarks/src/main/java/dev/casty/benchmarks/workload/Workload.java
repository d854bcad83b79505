package dev.casty.benchmarks.workload;

import java.util.Locale;

/**
 * The workloads that all peers run, based where possible on the Savina suite (Imam and Sarkar, "Savina: An Actor
 * Benchmark Suite", AGERE 2014).
 *
 * <p>As in Savina, the number of actors is fixed. The number of operations is not: a fork calibrates it to the
 * iteration time, between {@link #step} and {@link #maxSize}, so that a slow peer doesn't take a hundred times as long as
 * a fast one. Results are reported as throughput.
 */
public enum Workload implements Work {
    /** Savina's counting: one external thread sends numbers to an actor that sums them. */
    TELL_1("send, 1 producer", "messages", Numbers.KINDS, 4_000L * Numbers.KINDS) {
        @Override
        public long expected(long size) {
            return Numbers.sum(size);
        }
    },
    /** Like {@link #TELL_1}, but with four concurrent threads. */
    TELL_4("send, 4 producers", "messages", 4L * Numbers.KINDS, 4_000L * Numbers.KINDS) {
        @Override
        public long expected(long size) {
            return Numbers.sum(size);
        }
    },
    /** Savina's ping-pong: two actors pass one message back and forth. */
    PING_PONG_1("ping-pong, 1 pair", "round trips", 1, 100_000_000),
    /** Like {@link #PING_PONG_1}, but with sixteen concurrent pairs. */
    PING_PONG_16("ping-pong, 16 pairs", "round trips", 16, 100_000_000),
    /** Savina's thread ring: 100 actors pass a token around, and the last to receive it reports its position. */
    RING("ring of 100", "hops", 1, 100_000_000) {
        @Override
        public long expected(long size) {
            return size % RING_ACTORS;
        }
    },
    /**
     * Savina's fork-join (create): anonymous actors each handle one message and stop. They are created in batches of
     * 100,000, and each batch must stop before the next starts.
     */
    CREATE("create and stop", "actors", Workload.CREATED_ACTORS, 50L * Workload.CREATED_ACTORS) {
        @Override
        public long expected(long size) {
            return size / CREATED_ACTORS * (CREATED_ACTORS * (CREATED_ACTORS - 1L) / 2);
        }
    },
    /** Savina's big: each of 120 actors pings a random actor, waits for the reply, and repeats. */
    BIG("big, 120 actors", "pings", Workload.BIG_ACTORS, 100_000_000),
    /** A platform thread asks an actor, waiting for each reply before the next ask. */
    ASK_THREAD("ask from a platform thread", "asks", 1, 10_000_000) {
        @Override
        public long expected(long size) {
            return Numbers.answers(size);
        }
    },
    /** Like {@link #ASK_THREAD}, but with 512 concurrent virtual threads. */
    ASK_VIRTUAL("ask from 512 virtual threads", "asks", Workload.ASKING_THREADS, 10_000L * Workload.ASKING_THREADS) {
        @Override
        public long expected(long size) {
            return Numbers.answers(size);
        }
    },
    /** An actor asks another actor, receives the reply as a message, and asks again. */
    ASK_ACTOR("ask between actors, non-blocking", "asks", 1, 10_000_000) {
        @Override
        public long expected(long size) {
            return Numbers.answers(size);
        }
    },
    /** An actor repeatedly asks another actor within one handler, blocking for each reply. */
    ASK_BLOCKING("ask between actors, blocking", "asks", 1, 10_000_000) {
        @Override
        public long expected(long size) {
            return Numbers.answers(size);
        }

        @Override
        public Workload baseline() {
            return ASK_ACTOR;
        }
    },
    /** A platform thread keeps 1,000 asks to one actor in flight, waiting for the oldest before each new ask. */
    ASK_1000("1,000 asks in flight", "asks", 1_000, 4_000_000) {
        @Override
        public long expected(long size) {
            return Numbers.answers(size);
        }
    },
    /** Like {@link #ASK_1000}, but a callback receives each reply and permits the next ask. */
    ASK_CALLBACK("1,000 asks in flight, with callbacks", "asks", 1_000, 4_000_000) {
        @Override
        public long expected(long size) {
            return Numbers.answers(size);
        }
    },
    /** Savina's chameneos: a mall pairs up 100 creatures, which change color at each meeting. */
    CHAMENEOS("chameneos", "meetings", 1, 10_000_000) {
        @Override
        public long expected(long size) {
            return 2 * size;
        }
    },
    /**
     * Savina's banking: a teller sends batches of 50,000 transfers to 1,000 accounts. The paying account asks the
     * receiving account, and stashes other messages until the reply arrives.
     */
    BANK("bank, ask with stash", "transfers", Workload.BANK_TRANSFERS, 20L * Workload.BANK_TRANSFERS) {
        @Override
        public long expected(long size) {
            return size / BANK_TRANSFERS * Transfers.total();
        }
    },
    /** The heap retained by an anonymous actor that has handled one message, excluding the user's object. */
    IDLE("idle actor", "bytes", Workload.IDLE_ACTORS, Workload.IDLE_ACTORS) {
        @Override
        public long expected(long size) {
            return size;
        }
    };

    /** The number of actors in {@link #RING}. */
    public static final int RING_ACTORS = 100;
    /** The number of actors per batch in {@link #CREATE}. */
    public static final int CREATED_ACTORS = 100_000;
    /** The number of actors in {@link #BIG}. */
    public static final int BIG_ACTORS = 120;
    /** The number of threads in {@link #ASK_VIRTUAL}. */
    public static final int ASKING_THREADS = 512;
    /** The number of asks in flight in {@link #ASK_1000}. */
    public static final int ASKS_IN_FLIGHT = 1_000;
    /** The number of creatures in {@link #CHAMENEOS}. */
    public static final int CREATURES = 100;
    /** The number of accounts in {@link #BANK}. */
    public static final int ACCOUNTS = 1_000;
    /** The number of transfers per batch in {@link #BANK}. */
    public static final int BANK_TRANSFERS = 50_000;
    /** The number of actors over which {@link #IDLE} averages heap usage. */
    public static final int IDLE_ACTORS = 100_000;

    private final String title;
    private final String unit;
    private final long step;
    private final long maxSize;

    Workload(String title, String unit, long step, long maxSize) {
        this.title = title;
        this.unit = unit;
        this.step = step;
        this.maxSize = maxSize;
    }

    @Override
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the label used in result tables. */
    public String title() {
        return title;
    }

    /** Returns the unit that is counted per second or, for {@link #IDLE}, per actor. */
    public String unit() {
        return unit;
    }

    @Override
    public long step() {
        return step;
    }

    @Override
    public long maxSize() {
        return maxSize;
    }

    /** Returns the workload whose {@code limit} result is the baseline for this one's ratios, usually itself. */
    public Workload baseline() {
        return this;
    }
}
