package dev.casty.tests.faults;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Tracks the numbered messages from one sender to one station, and reports violations. The logs of different processes
 * are read in any order, so a delivery may be seen before its send.
 */
final class MessageStream {
    private final String process;
    private final String name;
    private final Consumer<String> violations;
    private final BitSet delivered = new BitSet();
    private final BitSet dead = new BitSet();
    private final Map<String, Integer> lastOfIncarnation = new HashMap<>();
    /** The send times of messages whose outcome is still unknown. */
    private final TreeMap<Integer, Long> pendingSends = new TreeMap<>();
    /** The start times of pending asks. */
    private final TreeMap<Integer, Long> asked = new TreeMap<>();
    /** Asks that were answered or reported as unhandled, and have not yet been compared with the deliveries. */
    private final BitSet answered = new BitSet();

    private final BitSet unhandled = new BitSet();

    MessageStream(String process, String name, Consumer<String> violations) {
        this.process = process;
        this.name = name;
        this.violations = violations;
    }

    private void violated(String what, int number) {
        violations.accept(name + ": number " + number + " " + what);
    }

    void sent(int number, long time) {
        if (!delivered.get(number) && !dead.get(number)) {
            pendingSends.put(number, time);
        }
    }

    void dead(int number) {
        dead.set(number);
        pendingSends.remove(number);
    }

    void received(int number, String incarnation) {
        if (delivered.get(number)) {
            violated("came twice, the second time to " + incarnation, number);
        }
        var last = lastOfIncarnation.put(incarnation, number);
        if (last != null && last >= number) {
            violated("came after " + last + " to " + incarnation, number);
        }
        delivered.set(number);
        pendingSends.remove(number);
    }

    void asked(int number, long time) {
        asked.put(number, time);
    }

    /** Records the completion of an ask and returns its start time. */
    long ended(int number) {
        var time = asked.remove(number);
        if (time == null) {
            violated("ended twice", number);
            return Long.MAX_VALUE;
        }
        return time;
    }

    void answered(int number) {
        answered.set(number);
    }

    /** Records an ask whose failure guarantees that it was not handled. */
    void unhandled(int number) {
        unhandled.set(number);
    }

    /** The name of the sender's process. */
    String process() {
        return process;
    }

    /** Returns the send times of the messages that were neither delivered nor dead-lettered. */
    List<Long> lost() {
        return List.copyOf(pendingSends.values());
    }

    /**
     * Checks that every answered ask was delivered and no ask reported as unhandled was, then resets. Call it when
     * nothing is in flight.
     *
     * @param killed whether the sender's process was killed, and so could not log the outcomes of its asks
     */
    void settle(boolean killed) {
        if (!killed) {
            asked.keySet().forEach(number -> violated("was asked and has no end", number));
        }
        answered.andNot(delivered);
        answered.stream().forEach(number -> violated("was answered and never came", number));
        unhandled.and(delivered);
        unhandled.stream().forEach(number -> violated("came though its asker was told that nobody handled it", number));
        pendingSends.clear();
        asked.clear();
        answered.clear();
        unhandled.clear();
    }
}
