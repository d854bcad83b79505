package dev.casty.tests.faults.lab;

/**
 * A directed link between two hosts.
 *
 * @param from the number of the sending host
 * @param to the number of the receiving host
 */
public record DirectedLink(int from, int to) {
    @Override
    public String toString() {
        return from + "->" + to;
    }
}
