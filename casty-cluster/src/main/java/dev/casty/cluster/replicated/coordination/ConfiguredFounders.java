package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.NodeAddress;
import java.util.List;

/**
 * The founders with which a cluster starts.
 *
 * @param areNamed whether the user has chosen them. Otherwise they are the first seeds, and Casty may choose others
 */
public record ConfiguredFounders(List<NodeAddress> addresses, boolean areNamed) {}
