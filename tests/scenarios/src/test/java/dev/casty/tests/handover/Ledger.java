package dev.casty.tests.handover;

import dev.casty.tests.handover.bank.Operation;
import dev.casty.tests.handover.bank.Request;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The oracle for money and reads, which derives each account's entries from the answered requests. Thread-safe. */
final class Ledger {
    private final Findings findings;
    private final Map<Request, String> replies = new HashMap<>();
    private final Map<String, Set<String>> expected = new TreeMap<>();

    /** For each account, the number of entries that clients know to be committed. */
    private final Map<String, Integer> acknowledged = new HashMap<>();

    /** For each account, the highest number of entries that a reply has reported. */
    private final Map<String, Integer> observed = new HashMap<>();

    Ledger(Findings findings) {
        this.findings = findings;
    }

    /** Returns how many entries a read of an account must see if it starts now. */
    synchronized int minimum(String account) {
        return Math.max(acknowledged.getOrDefault(account, 0), observed.getOrDefault(account, 0));
    }

    /** Checks and records a reply, given the {@link #minimum} of its target before the request was sent. */
    synchronized void record(Request request, int minimum, String reply, String instance) {
        var description = request + " got '" + reply + "' from " + instance;
        var earlier = replies.putIfAbsent(request, reply);
        if (earlier != null) {
            if (!earlier.equals(reply)) {
                findings.add(Findings.Kind.WRONG_REPLY, description + " after '" + earlier + "'");
            }
            return;
        }
        book(request);
        if (!reply.matches(replyPattern(request))) {
            findings.add(Findings.Kind.WRONG_REPLY, description);
        } else if (reply.matches("\\d+")) {
            int entries = Integer.parseInt(reply);
            observed.merge(request.target(), entries, Math::max);
            if (entries < minimum) {
                findings.add(Findings.Kind.STALE_READ, description + " instead of at least " + minimum);
            }
        }
    }

    synchronized List<Request> requests() {
        return List.copyOf(replies.keySet());
    }

    /** Returns the accounts that have fewer entries than they will have in the end. */
    synchronized List<String> incomplete(Map<String, Integer> stored) {
        return expected.keySet().stream()
                .filter(each ->
                        stored.getOrDefault(each, 0) < expected.get(each).size())
                .toList();
    }

    /** Compares an account's entries with the expected ones, and reports those that it lacks as {@code ifMissing}. */
    synchronized void check(String account, String statement, Findings.Kind ifMissing) {
        var missing = new HashSet<>(expected.getOrDefault(account, Set.of()));
        for (var entry : statement.split(",", -1)) {
            if (!entry.isEmpty() && !missing.remove(entry)) {
                findings.add(Findings.Kind.DOUBLED, entry + " in " + account);
            }
        }
        missing.forEach(entry -> findings.add(ifMissing, entry + " in " + account));
    }

    private static String replyPattern(Request request) {
        return switch (request.operation()) {
            case READ, READ_IN_HANDLER -> "\\d+";
            case DEPOSIT -> request.amount() > Request.LIMIT ? Request.REFUSED : "\\d+";
            case TRANSACTION, SAGA -> request.amount() > Request.LIMIT ? Request.REFUSED : Request.DONE;
            default -> Request.DONE;
        };
    }

    private void book(Request request) {
        var debit = request.id() + "=" + -request.amount();
        var credit = request.id() + "=" + request.amount();
        if (replyPattern(request).equals(Request.REFUSED)) {
            if (request.operation() == Operation.SAGA) {
                expectNow(request.source(), debit);
                expectEventually(request.source(), credit);
            }
            return;
        }
        switch (request.operation()) {
            case DEPOSIT -> expectNow(request.target(), credit);
            case TRANSACTION, SAGA -> {
                expectNow(request.source(), debit);
                expectNow(request.target(), credit);
            }
            case DELIVERY -> {
                expectNow(request.source(), debit);
                expectEventually(request.target(), credit);
            }
            case ESCROW -> expectNow(request.source(), debit);
            case TIP, RELEASE -> expectEventually(request.target(), credit);
            case DELIVER_MAILS, CALL_MAILS ->
                IntStream.range(0, request.amount())
                        .forEach(each -> expectEventually(request.target(), request.id() + "#" + each + "=1"));
            case READ, READ_IN_HANDLER, STATEMENT, EMPTY_JAR -> {}
        }
    }

    private void expectNow(String account, String entry) {
        acknowledged.merge(account, 1, Integer::sum);
        expectEventually(account, entry);
    }

    private void expectEventually(String account, String entry) {
        expected.computeIfAbsent(account, _ -> new HashSet<>()).add(entry);
    }
}
