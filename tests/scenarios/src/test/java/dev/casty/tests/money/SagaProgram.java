package dev.casty.tests.money;

import dev.casty.tests.workflows.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A saga that debits some accounts, and credits their sum to another one. */
record SagaProgram(long seed, boolean isCareful, List<Step> steps) implements Program {
    static final String APPROVER = "approver";

    private static final List<Transfer> SAFE = List.of(
            Transfer.CALL,
            Transfer.CALL,
            Transfer.DELIVERY,
            Transfer.ONCE_ASK,
            Transfer.ONCE_ASK,
            Transfer.ONCE_TRANSACTION,
            Transfer.PROVIDED_BANK,
            Transfer.RECORD_BANK);
    private static final List<Transfer> UNSAFE = List.of(
            Transfer.ASK,
            Transfer.SEND_BEFORE_READ,
            Transfer.HELPER,
            Transfer.CATCHING_HELPER,
            Transfer.SEND,
            Transfer.UNAWAITED_ASK,
            Transfer.START_HOOK);

    /** Casty accepts these, but a failure can leave their outcome unknown. */
    private static final List<Transfer> INDIRECT = List.of(
            Transfer.TELLER_CALL,
            Transfer.TELLER_ASK,
            Transfer.BOOKKEEPER_ASK,
            Transfer.CASHIER_CALL,
            Transfer.CASHIER_ASK,
            Transfer.BROKER_CALL,
            Transfer.BROKER_ASK,
            Transfer.GATEWAY_CALL,
            Transfer.LEDGER,
            Transfer.BANK_WITHOUT_ID);

    enum Kind {
        START,
        AWAIT,
        UNDOABLE,
        WITHOUT_UNDO,
        POINT_OF_NO_RETURN
    }

    /**
     * One change of a balance, and how an undo method would reverse it.
     *
     * @param followsRequest whether a request to a service separates it from the step's previous change
     */
    record Leg(String account, long euros, Transfer transfer, Transfer reversal, boolean followsRequest) {
        Stream<String> sites() {
            var before = followsRequest || transfer.isBetweenRequests()
                    ? Stream.of(account + World.BEFORE)
                    : Stream.<String>empty();
            var after = transfer.isBetweenRequests() ? Stream.of(account + World.AFTER) : Stream.<String>empty();
            return Stream.of(Stream.of(account), before, after).flatMap(each -> each);
        }
    }

    /**
     * A method of the saga. Without legs, it only computes.
     *
     * @param mails whether it ends with a request to a service, whose site has the step's name
     */
    record Step(String name, Kind kind, List<Leg> legs, boolean mails, boolean hasTimeout) {}

    /** Every fourth saga is careful. */
    static SagaProgram generate(long seed) {
        boolean isCareful = seed % 4 == 0;
        return new SagaProgram(seed, isCareful, new Generator(new Dice(seed), isCareful).generate());
    }

    @Override
    public String name() {
        return "Saga" + seed;
    }

    @Override
    public Map<String, Long> plan() {
        return legs().collect(Collectors.toMap(Leg::account, Leg::euros));
    }

    @Override
    public List<Faults> runs() {
        var dice = new Dice(~seed);
        var fallible = sites(each -> !each.ignoresFailure());
        // A careful saga calls an account that may refuse, instead of delivering to it.
        var refusing =
                new ArrayList<>(sites(each -> !each.ignoresFailure() && !(isCareful && each == Transfer.DELIVERY)));
        if (awaits()) {
            refusing.add(APPROVER);
        }
        var crash = Faults.NONE.withCrash(dice, sites(_ -> true));
        var outage = Faults.NONE.withOutage(dice, fallible);
        return List.of(
                Faults.NONE,
                Faults.NONE.withRefusal(dice, refusing),
                dice.oneIn(3) ? outage.withRefusal(dice, refusing) : outage,
                dice.oneIn(2) ? crash.withRefusal(dice, refusing) : crash.withOutage(dice, fallible));
    }

    @Override
    public boolean mayNeedOperator(Faults faults) {
        var payout = legs().toList().getLast();
        boolean isRetryRefused = faults.refusing().equals(payout.account())
                && (faults.failing().equals(payout.account())
                        || !faults.crashing().isEmpty());
        return (isRetryRefused && !payout.transfer().isCommittedWithSender())
                || (faults.outlastsRetention()
                        && legs().anyMatch(each -> each.transfer().hasExpiringId()));
    }

    boolean lacksUndo() {
        return steps.stream().limit(steps.size() - 1).anyMatch(each -> each.kind() == Kind.WITHOUT_UNDO);
    }

    boolean awaits() {
        return steps.stream().anyMatch(each -> each.kind() == Kind.AWAIT);
    }

    private Stream<Leg> legs() {
        return steps.stream().flatMap(each -> each.legs().stream());
    }

    private List<String> sites(Predicate<Transfer> filter) {
        return Stream.concat(
                        legs().filter(each -> filter.test(each.transfer())).flatMap(Leg::sites),
                        steps.stream().filter(Step::mails).map(Step::name))
                .toList();
    }

    private static final class Generator {
        private final Dice dice;
        private final boolean isCareful;
        private final List<Step> steps = new ArrayList<>();
        private int debits;

        Generator(Dice dice, boolean isCareful) {
            this.dice = dice;
            this.isCareful = isCareful;
        }

        List<Step> generate() {
            addMessage(Kind.START);
            for (int i = dice.between(1, 2); i > 0; i--) {
                addDebits();
            }
            if (dice.oneIn(4)) {
                addStep(slips(4) ? Kind.WITHOUT_UNDO : Kind.UNDOABLE, List.of());
            }
            if (dice.oneIn(3)) {
                addMessage(Kind.AWAIT);
            }
            addStep(
                    slips(3) ? Kind.WITHOUT_UNDO : Kind.POINT_OF_NO_RETURN,
                    List.of(leg("payee", 100L * debits, transfer())));
            if (slips(4)) {
                steps.add(new Step("receipt", Kind.WITHOUT_UNDO, List.of(), true, dice.oneIn(2)));
            }
            return List.copyOf(steps);
        }

        private void addMessage(Kind kind) {
            List<Leg> legs = slips(kind == Kind.START ? 6 : 2) ? List.of(debit(Transfer.CALL)) : List.of();
            steps.add(new Step("step" + steps.size(), kind, legs, false, kind == Kind.AWAIT));
        }

        private void addDebits() {
            var first = debit(transfer());
            boolean mayHaveSecond = first.transfer() == Transfer.ONCE_ASK
                    || first.transfer() == Transfer.LEDGER
                    || first.transfer() == Transfer.PROVIDED_BANK
                    || first.transfer() == Transfer.BANK_WITHOUT_ID;
            var legs = new ArrayList<>(List.of(first));
            if (mayHaveSecond && slips(2)) {
                var second = debit(first.transfer().isExternal() || dice.oneIn(2) ? Transfer.CALL : Transfer.ONCE_ASK);
                boolean followsRequest = !first.transfer().isExternal() && dice.oneIn(2);
                legs.add(new Leg(
                        second.account(), second.euros(), second.transfer(), second.reversal(), followsRequest));
            }
            addStep(slips(12) ? Kind.WITHOUT_UNDO : Kind.UNDOABLE, List.copyOf(legs));
        }

        private void addStep(Kind kind, List<Leg> legs) {
            // A refusal declares that the attempt has had no external effect, so none may follow a payment by the bank.
            boolean mails = legs.stream().noneMatch(each -> each.transfer().isExternal()) && slips(2);
            steps.add(new Step(
                    "step" + steps.size(), kind, legs, mails, kind == Kind.UNDOABLE ? dice.oneIn(2) : slips(2)));
        }

        private Leg debit(Transfer transfer) {
            return leg("payer" + ++debits, -100, transfer);
        }

        private Leg leg(String account, long euros, Transfer transfer) {
            return new Leg(account, euros, transfer, reversalOf(transfer), false);
        }

        private Transfer reversalOf(Transfer transfer) {
            if (transfer.isBookedByBank()) {
                boolean isDirect = transfer == Transfer.BOOKKEEPER_ASK
                        || transfer == Transfer.PROVIDED_BANK
                        || transfer == Transfer.RECORD_BANK
                        || dice.oneIn(2);
                return isDirect ? transfer : dice.oneOf(List.of(Transfer.TELLER_CALL, Transfer.TELLER_DELIVERY));
            } else if (transfer != Transfer.LEDGER && dice.oneIn(2)) {
                return transfer;
            }
            return slips(6) ? Transfer.ASK : dice.oneOf(List.of(Transfer.CALL, Transfer.DELIVERY));
        }

        private Transfer transfer() {
            return dice.oneOf(slips(8) ? UNSAFE : slips(2) ? INDIRECT : SAFE);
        }

        private boolean slips(int oneIn) {
            return !isCareful && dice.oneIn(oneIn);
        }
    }
}
