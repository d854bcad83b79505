/**
 * Checks that a rollback loses no data and that an erasure leaves none. The checker writes and compiles two releases of many
 * actors, deploys them in turn on real storage, and compares what they read with a model of the acknowledged values.
 */
@NullMarked
package dev.casty.tests.deployments;

import org.jspecify.annotations.NullMarked;
