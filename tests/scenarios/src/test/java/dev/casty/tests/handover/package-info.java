/** Deploys real processes with {@code handover(true)} under load, and checks what their clients observe. */
package dev.casty.tests.handover;
