/** Tests of listeners, context propagation and flight recorder events. */
package dev.casty.tests.telemetry;
