package dev.casty.tests.guarantees.market;

import java.time.Duration;

/** One request of a flood. Its number is unique in the run. */
public record Sale(int number, int stall, int busyMillis, Duration timeout) {}
