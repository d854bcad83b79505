package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Register;
import java.util.List;

/** A message between a Paxos proposer and an acceptor. Messages may be lost, duplicated, delayed and reordered. */
public sealed interface PaxosMessage {
    /** The name of the register. */
    String name();

    /** The ballot, which also matches a response to its request. */
    Ballot ballot();

    /** A message from a proposer. */
    sealed interface Request extends PaxosMessage {}

    /** A request that asks for a vote. */
    sealed interface Proposal extends Request {}

    /** A message from an acceptor. */
    sealed interface Response extends PaxosMessage {}

    /** Phase 1a: asks the acceptor to reject lower ballots and to report its accepted value. */
    record Prepare(String name, Ballot ballot) implements Proposal {}

    /** Phase 2a: asks the acceptor to accept a value unless it has promised a higher ballot. */
    record Accept(String name, Ballot ballot, Register register) implements Proposal {}

    /** Phase 1b: promises to reject lower ballots, and reports the last accepted ballot and value. */
    record Promise(String name, Ballot ballot, Ballot accepted, Register register) implements Response {}

    /** Phase 2b: the value has been accepted. */
    record Accepted(String name, Ballot ballot) implements Response {}

    /** The acceptor has promised a higher ballot. */
    record Rejected(String name, Ballot ballot, Ballot newer) implements Response {}

    /**
     * Asks for a page of the register names that the acceptor knows.
     *
     * @param name the page starts after this name
     * @param ballot identifies the proposer and its scan
     */
    record ListNames(String name, Ballot ballot) implements Request {}

    /** Asks for the accepted value, without starting a round. */
    record ReadValue(String name, Ballot ballot) implements Request {}

    /**
     * The acceptor's accepted value.
     *
     * @param accepted the ballot in which it was accepted; {@link Ballot#UNKNOWN} if the acceptor can't vouch for it
     */
    record ReadResult(String name, Ballot ballot, Register register, Ballot accepted) implements Response {}

    /** A page of the register names that sort after {@code name}. */
    record Names(String name, Ballot ballot, List<String> names, boolean last) implements Response {}
}
