package dev.casty.tests.transactions.protocol;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The transactions of a {@link QueueProtocol}. Each has a letter for each of the three actors: it <b>w</b>rites it, writes it with an
 * <b>a</b>ction in memory, <b>r</b>eads it, or <b>q</b>ueries it without a hold. A plain message changes actor 0.
 */
enum Workload {
    CHAIN("ww-", "-ww", "w-a"),
    READERS("ww-", "r-w", "-ww refused"),
    /** Actor 0 guards the query, because every transaction that changes actor 1 holds it. */
    GUARD("rw-", "ww-", "rqw"),
    DUPLICATES("ww- once", "ww- once"),
    /** Another instance may write an actor whose commit has failed. */
    HANDOVER("ww-", "-ww");

    private final String transactions;

    Workload(String... transactions) {
        this.transactions = String.join(",", transactions);
    }

    /** All operations with an id have the same one. */
    record Operation(
            int number, String roles, List<Integer> participants, boolean isRefused, boolean hasId, boolean isPlain) {
        static Operation parse(int number, String text) {
            var participants = IntStream.range(0, State.ACTORS)
                    .filter(each -> "war".indexOf(text.charAt(each)) >= 0)
                    .boxed()
                    .toList();
            return new Operation(
                    number,
                    text.substring(0, State.ACTORS),
                    participants,
                    text.endsWith("refused"),
                    text.endsWith("once"),
                    text.endsWith("plain"));
        }

        int bit() {
            return 1 << number;
        }

        int at(int actor) {
            return State.of(number, actor);
        }

        boolean writes(int actor) {
            return roles.charAt(actor) == 'w' || hasAction(actor);
        }

        boolean hasAction(int actor) {
            return roles.charAt(actor) == 'a';
        }

        boolean reads(int actor) {
            return roles.charAt(actor) != '-';
        }

        /** Returns the queried actor, or -1. */
        int queried() {
            return roles.indexOf('q');
        }

        @Override
        public String toString() {
            return isPlain ? "the message" : "T" + number;
        }
    }

    /** Returns the transactions, followed by the plain message. */
    List<Operation> operations() {
        var texts = (transactions + ",w-- plain").split(",", -1);
        return IntStream.range(0, texts.length)
                .mapToObj(each -> Operation.parse(each, texts[each]))
                .toList();
    }
}
