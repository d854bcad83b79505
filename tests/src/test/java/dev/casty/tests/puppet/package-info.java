/** Scriptable actors and event recorders for tests. */
package dev.casty.tests.puppet;
