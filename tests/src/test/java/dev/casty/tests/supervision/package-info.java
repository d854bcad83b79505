/** Tests of supervision: strategies, restarts, restart limits and backoff. */
package dev.casty.tests.supervision;
