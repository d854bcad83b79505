/** Runs processes on separate hosts, and injects process and network faults according to a seed. */
@NullMarked
package dev.casty.tests.faults.lab;

import org.jspecify.annotations.NullMarked;
