/**
 * The same five tests written with Casty's test kit and with plain JUnit: a 30-minute timer, supervision, a faked
 * collaborator, recovery from a journal, and a network partition.
 */
package dev.casty.benchmarks.testing;
