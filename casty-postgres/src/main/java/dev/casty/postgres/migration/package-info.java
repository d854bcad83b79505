/**
 * Creates the tables, and upgrades older ones to the only version that the journal knows. It runs while the first
 * connection is opened, before the process takes its lease.
 */
@NullMarked
package dev.casty.postgres.migration;

import org.jspecify.annotations.NullMarked;
