/** Recompiles the program of each release, and runs it on copies of the data that the release has stored. */
package dev.casty.tests.stored;
