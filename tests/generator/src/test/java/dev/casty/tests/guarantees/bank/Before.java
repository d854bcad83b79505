package dev.casty.tests.guarantees.bank;

import java.util.List;

/** The state of an account before a change. */
public record Before(List<Integer> operations, int balance, int name) {}
