/** Runs a program in the simulation and records a trace. It uses only the public API of Casty and its test kit. */
@NullMarked
package dev.casty.tests.guarantees.execution;

import org.jspecify.annotations.NullMarked;
