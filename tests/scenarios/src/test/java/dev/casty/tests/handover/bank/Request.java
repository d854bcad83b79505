package dev.casty.tests.handover.bank;

/** A client's request. The source and the target are the keys of actors, and no component contains a space. */
public record Request(Operation operation, String id, String source, String target, int amount) {
    /** The largest amount that an account accepts from a deposit, a transaction or a saga. */
    public static final int LIMIT = 800;

    public static final String DONE = "done";
    public static final String REFUSED = "refused";

    /** The prefix of a reply after which the client should retry. */
    public static final String FAILED = "failed: ";

    static Request parse(String line) {
        var words = line.split(" ", -1);
        return new Request(Operation.valueOf(words[0]), words[1], words[2], words[3], Integer.parseInt(words[4]));
    }

    @Override
    public String toString() {
        return operation + " " + id + " " + source + " " + target + " " + amount;
    }
}
