/**
 * Runs a program, in the simulation or in real time, and records a trace. Except to kill a real node, it uses only the
 * public API of Casty and its test kit.
 */
@NullMarked
package dev.casty.tests.guarantees.execution;

import org.jspecify.annotations.NullMarked;
