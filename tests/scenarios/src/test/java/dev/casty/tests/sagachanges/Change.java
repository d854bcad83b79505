package dev.casty.tests.sagachanges;

import java.util.List;
import java.util.Locale;

/** A change to a saga that transfers money, as a series of releases in the notation of {@link SagaSource}. */
enum Change {
    ADD_A_STEP(
            List.of(0, 1, 2, 1),
            "debit approval credit!",
            "debit tip:retired approval credit!",
            "debit tip approval credit!"),
    RENAME_A_STEP_AND_ITS_UNDO(List.of(0, 1, 0), "debit approval credit!", "debit2:name=debit approval credit!"),
    RETIRE_A_STEP(List.of(0, 1, 0), "debit tip approval credit!", "debit tip:retired approval credit!"),
    RETIRE_A_STEP_AND_ADD_ANOTHER("note debit approval credit!", "note:by=- debit approval tip credit!"),
    MOVE_A_STEP_UP("approval debit credit!", "debit2 approval debit:by=debit2 credit!"),
    MOVE_A_STEP_DOWN("debit approval credit!", "debit:by=debit2 approval debit2 credit!"),
    MOVE_A_STEP_TWICE(
            "approval debit note credit!",
            "debit2 approval debit:by=debit2 note credit!",
            "debit2:by=debit3 approval debit:by=debit2 note debit3 credit!"),
    MOVE_A_STEP_UP_AND_ROLL_BACK(
            List.of(0, 1, 2, 1),
            "approval debit credit!",
            "debit2:by=debit approval debit credit!",
            "debit2 approval debit:by=debit2 credit!"),
    MOVE_A_STEP_DOWN_AND_ROLL_BACK(
            List.of(0, 1, 2, 1),
            "debit approval credit!",
            "debit approval debit2:by=debit credit!",
            "debit:by=debit2 approval debit2 credit!"),
    CHANGE_THE_KIND_OF_A_STEP("debit note credit!", "debit note:by=approval approval credit!"),
    DROP_AN_UNDO("debit credit approval", "debit credit:by=credit2 credit2!:pointOfNoReturn approval"),
    ADD_AN_UNDO_TO_THE_POINT_OF_NO_RETURN("debit credit!:pointOfNoReturn approval", "debit credit approval"),
    DECLARE_THE_POINT_OF_NO_RETURN("debit approval credit!", "debit approval credit!:pointOfNoReturn"),
    MAKE_A_STEP_OPTIONAL("debit tip approval credit!", "debit tip:optional approval credit!"),
    ADD_A_PAIR("debit approval credit!", "fee debit approval collect:when=paidFee credit!"),
    ADD_A_PAIR_AND_ROLL_BACK(
            List.of(0, 1, 2, 1),
            "debit approval credit!",
            "fee:retired debit approval collect:when=paidFee credit!",
            "fee debit approval collect:when=paidFee credit!"),
    RETIRE_A_PAIR("fee debit collect credit!", "fee:retired debit collect:when=paidFee credit!"),
    LET_A_STEP_FOLLOW_ITS_PARTNER(
            "fee:when=isLarge debit collect:when=isLarge credit!",
            "fee:when=isHuge debit collect:when=paidFee credit!"),
    /** The advice includes deleting a line of the schema file. */
    DECIDE_AT_THE_START(
            "fee:when=isLarge debit collect:when=isLarge credit!",
            "fee:when=owesFee debit collect:when=owesFee credit!"),
    /** Tells the check that nothing replaces a step, although one does. */
    HIDE_A_REPLACEMENT("approval debit credit!", "debit2 approval debit:by=- credit!");

    static final int MAX_RELEASES = 3;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Integer> deployments;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> releases;

    Change(String... releases) {
        this(List.of(0, 1, 2).subList(0, releases.length), releases);
    }

    Change(List<Integer> deployments, String... releases) {
        this.deployments = deployments;
        this.releases = List.of(releases);
    }

    /** Returns the indexes of the releases in the order of their deployment. */
    List<Integer> deployments() {
        return deployments;
    }

    String steps(int release) {
        return releases.get(Math.min(release, releases.size() - 1));
    }

    String className() {
        return "Job_" + name();
    }

    String prefix() {
        return name().toLowerCase(Locale.ROOT).replace('_', '.');
    }
}
