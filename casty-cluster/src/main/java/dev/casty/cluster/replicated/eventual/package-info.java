/**
 * Replicates actors with the consistency level {@code ONE}, whose owner needs no agreement. Versions that diverge
 * during a partition are merged when it heals.
 */
@NullMarked
package dev.casty.cluster.replicated.eventual;

import org.jspecify.annotations.NullMarked;
