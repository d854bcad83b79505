/**
 * Generates retried handlers and sagas, most of them careless on purpose, and checks that none creates or loses money
 * unnoticed. A {@code Program} is written in each {@code Form}, run with {@code Faults}, and judged by its {@code Observation}.
 */
@NullMarked
package dev.casty.tests.money;

import org.jspecify.annotations.NullMarked;
