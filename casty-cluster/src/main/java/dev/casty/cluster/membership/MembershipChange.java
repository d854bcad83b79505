package dev.casty.cluster.membership;

import dev.casty.cluster.MemberEvent.Kind;

/** A membership event as observed by this node: a peer has joined, left, failed or recovered. */
public record MembershipChange(Kind kind, Peer peer) {}
