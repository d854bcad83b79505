package dev.casty.tests.transactions.checker;

import java.util.List;

/** The state of a ledger before a change. */
public record Before(List<Integer> operations, int balance, int name) {}
