package dev.casty.runtime.classfile.initial;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The name of each field in these classes begins with the result that the analysis must have for it. */
@SuppressWarnings({"JavaTimeDefaultTimeZone", "StaticAssignmentInConstructor", "UnusedVariable"})
class ConstructionTest {
    record Settings(int limit, String region) {}

    record Money(long cents) {
        static Money of(long cents) {
            return new Money(cents);
        }
    }

    record Token(UUID id) {
        Token() {
            this(UUID.randomUUID());
        }
    }

    enum Tier {
        BASIC
    }

    static final class Constants {
        static final List<String> ROLES = List.of("reader");

        int fixedNumber = 5;
        Tier fixedTier = Tier.BASIC;
        String fixedName = Tier.BASIC.name();
        BigDecimal fixedRate = new BigDecimal("0.19");
        Duration fixedTimeout = Duration.ofMinutes(5);
        Money fixedCredit = Money.of(100);
        Money changingBonus = Money.of(ThreadLocalRandom.current().nextInt(100));
        List<String> fixedRoles = new ArrayList<>(ROLES);
        Instant changingCreation = Instant.now();
        LocalDate unknownDay = LocalDate.now();
        Token changingToken = new Token();
        long fixedUnset;
    }

    static final class FromArguments {
        String fixedLabel;
        int fixedLimit;
        String fixedCode;
        String unknownId;
        Instant unknownTime;

        FromArguments(String key, Settings settings, Supplier<String> ids, Clock clock, Consumer<String> log) {
            log.accept(key);
            if (ids.get() == null) {
                throw new IllegalArgumentException("no id for " + key);
            }
            unknownId = key + ids.get();
            fixedLabel = key.isEmpty()
                    ? "none"
                    : "cart " + Objects.requireNonNull(key).toUpperCase(Locale.ROOT);
            fixedLimit = settings.limit() * 2;
            fixedCode = settings.region() + key.length();
            unknownTime = clock.instant();
        }
    }

    static final class Sequences {
        private static final AtomicInteger NUMBERS = new AtomicInteger();
        private static final List<String> NAMES = new ArrayList<>();
        private static final int[] CELL = {0};
        private static int count;

        int unknownAtomic = NUMBERS.incrementAndGet();
        int unknownFromArray = CELL[0]++;
        int unknownCount;
        int unknownPosition;
        int unknownIdentity = System.identityHashCode(this);
        String unknownFromPool;

        Sequences(String key, Queue<String> pool) {
            count++;
            unknownCount = count;
            NAMES.add(key);
            unknownPosition = NAMES.size();
            unknownFromPool = pool.remove();
        }
    }

    static final class Detours {
        byte[] changingSalt = new byte[8];
        List<Double> changingByAlias = new ArrayList<>();
        List<Double> changingByHelper = new ArrayList<>();
        List<Double> changingByGetter = new ArrayList<>();
        int changingByBranch;
        int changingByElse;
        int changingByLoop;
        int changingBySetter;
        int changingByCondition;
        int fixedAfterAll;

        Detours() {
            new SecureRandom().nextBytes(changingSalt);
            var alias = changingByAlias;
            alias.add(Math.random());
            fill(changingByHelper);
            draws().add(Math.random());
            if (Math.random() < 0.5) {
                changingByBranch = 1;
                mark();
            } else {
                changingByElse = 1;
            }
            do {
                changingByLoop++;
            } while (Math.random() < 0.5);
            set((int) System.nanoTime());
            fixedAfterAll = 7;
        }

        private static void fill(List<Double> list) {
            list.add(Math.random());
        }

        private List<Double> draws() {
            return changingByGetter;
        }

        private void mark() {
            changingByCondition = 1;
        }

        private void set(int value) {
            changingBySetter = value;
        }
    }

    abstract static class Base {
        long changingCreation = System.currentTimeMillis();
        int fixedVersion = 1;
        String fixedKey;
        String changingCode;

        Base(String key) {
            fixedKey = key;
            changingCode = code();
        }

        abstract String code();
    }

    static final class Derived extends Base {
        int fixedSize = 3;

        @Nullable
        String unknownByCatch;

        Derived(String key, Runnable check) {
            super(key);
            try {
                check.run();
            } catch (IllegalStateException _) {
                unknownByCatch = "failed";
            }
        }

        @Override
        String code() {
            return UUID.randomUUID().toString();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Constants.class, FromArguments.class, Sequences.class, Detours.class, Derived.class})
    void eachFieldIsJudgedByWhatFlowsIntoIt(Class<?> type) {
        assertThat(Construction.analyze(type, Map.of()).orElseThrow())
                .isNotEmpty()
                .allSatisfy((name, result) ->
                        assertThat(name).startsWith(result.name().toLowerCase(Locale.ROOT)));
    }
}
