package dev.casty.cluster.link;

/**
 * Describes a message or reply type whose values are sent between nodes.
 *
 * @param id the identifier that both nodes use for it
 * @param signature the structure with which this node serializes its values
 */
public record SentType(long id, String signature) {}
