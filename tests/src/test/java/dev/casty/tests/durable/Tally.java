package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** A counter with several fields that must always be consistent. */
@Actor
@Durable
class Tally {
    /**
     * Adds the next number.
     *
     * @param copies how many times the number is repeated to enlarge the state
     */
    record Add(int number, int copies) {}

    record State() {}

    /** A copy of the state. */
    record All(int count, List<Integer> numbers, String copies) {}

    int count;
    final List<Integer> numbers = new ArrayList<>();
    String copies = "";

    @On
    void add(Add message) {
        count++;
        numbers.add(message.number);
        if (numbers.size() > 100) {
            numbers.remove(0);
        }
        copies = copies(message.number, message.copies);
    }

    static String copies(int number, int count) {
        return (number + " ").repeat(count);
    }

    @On
    All state(State question) {
        return new All(count, List.copyOf(numbers), copies);
    }
}
