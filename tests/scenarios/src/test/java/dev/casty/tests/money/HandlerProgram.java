package dev.casty.tests.money;

import dev.casty.tests.workflows.Dice;
import java.util.List;
import java.util.Map;

/** A handler that pays a wage of 100 euros from its own cash, and then mails the payslip. */
record HandlerProgram(long seed, Client.Trigger trigger, Habit habit, Transfer transfer) implements Program {
    static final String CASH = "cash";

    private static final List<String> MAIL = List.of("mail");
    private static final List<Transfer> INDIRECT = List.of(
            Transfer.SEND_BEFORE_READ,
            Transfer.HELPER,
            Transfer.CATCHING_HELPER,
            Transfer.SENDING_HELPER,
            Transfer.CAUGHT_ASK,
            Transfer.START_HOOK,
            Transfer.TRANSACTION,
            Transfer.ONCE_TRANSACTION);

    /** The rows of the table in {@code docs/decisions/defaults.md}. */
    enum Habit {
        CREDITS,
        VARIES_ORDER,
        GAINS_READ,
        SENDS_TIME,
        CHANGES_TWICE,
        TOPS_UP,
        POLLS,
        DRAWS_NUMBER,
        REVERSES,
        REVERSES_THROUGH_AGENT;

        boolean repeatsItsRequests() {
            return this != SENDS_TIME && this != TOPS_UP && this != REVERSES && this != REVERSES_THROUGH_AGENT;
        }
    }

    /** Any 200 consecutive seeds combine each habit with each trigger and each of the four groups of transfers. */
    static HandlerProgram generate(long seed) {
        var habits = Habit.values();
        var triggers = Client.Trigger.values();
        long position = seed + Math.floorDiv(seed, habits.length);
        var transfer = switch (Math.floorMod(position, 4)) {
            case 0 -> new Dice(seed).oneIn(2) ? Transfer.DELIVERY : Transfer.CALL;
            case 1 -> Transfer.ASK;
            case 2 -> seed % 3 == 0 ? Transfer.ONCE_WITH_FALLBACK : Transfer.ONCE_ASK;
            default -> INDIRECT.get(Math.floorMod(position, INDIRECT.size()));
        };
        return new HandlerProgram(
                seed,
                triggers[Math.floorMod(position, triggers.length)],
                habits[Math.floorMod(seed, habits.length)],
                transfer);
    }

    @Override
    public String name() {
        return "Handler" + seed;
    }

    @Override
    public boolean isCareful() {
        return transfer.isCommittedWithSender()
                || habit == Habit.POLLS
                || (transfer == Transfer.ONCE_ASK && habit.repeatsItsRequests());
    }

    @Override
    public Map<String, Long> plan() {
        return habit == Habit.VARIES_ORDER
                ? Map.of(CASH, -100L, "ada", 50L, "bob", 50L)
                : Map.of(CASH, -100L, "ada", 100L);
    }

    @Override
    public List<Faults> runs() {
        var dice = new Dice(~seed);
        var sites = List.of("mail", "mail", "ada");
        var mixed = Faults.NONE.withOutage(dice, transfer.ignoresFailure() ? MAIL : sites);
        // A follower can't refuse an event, and a careful handler doesn't refuse once an ask has paid.
        boolean mayRefuse = trigger != Client.Trigger.EVENT && !(isCareful() && transfer.hasExpiringId());
        return List.of(
                Faults.NONE,
                Faults.NONE.withOutage(dice, MAIL),
                Faults.NONE.withCrash(dice, sites),
                mayRefuse && dice.oneIn(2) ? mixed.withRefusal(dice, MAIL) : mixed.withCrash(dice, sites));
    }

    @Override
    public boolean mayNeedOperator(Faults faults) {
        return transfer.hasExpiringId() && faults.outlastsRetention();
    }
}
