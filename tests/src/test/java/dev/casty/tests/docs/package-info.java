/**
 * Checks the README and the guide against their sources. Code comes from the samples, output from the samples' tests,
 * and compile errors from the compiler.
 */
package dev.casty.tests.docs;
