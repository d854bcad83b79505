package dev.casty.tests.money;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A generated program that moves money. All balances start at zero. */
sealed interface Program permits HandlerProgram, SagaProgram {
    long seed();

    String name();

    /** Returns whether the program follows the guide's rules, so that Casty must accept it. */
    boolean isCareful();

    /** Returns the balances after a success. Their sum is zero. */
    Map<String, Long> plan();

    /** Returns the faults of each run. The first run has none. */
    List<Faults> runs();

    /** Returns whether the faults can leave an outcome unknown, however careful the program is. */
    boolean mayNeedOperator(Faults faults);

    /** Returns a handler and a saga for each seed. */
    static List<Program> generate(long firstSeed, int seeds) {
        return LongStream.range(firstSeed, firstSeed + seeds)
                .boxed()
                .flatMap(seed -> Stream.<Program>of(HandlerProgram.generate(seed), SagaProgram.generate(seed)))
                .toList();
    }
}
