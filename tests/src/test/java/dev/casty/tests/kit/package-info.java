/** Tests the test kit from a user's perspective: its failure messages and its fault injection. */
package dev.casty.tests.kit;
