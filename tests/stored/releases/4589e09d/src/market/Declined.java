package market;

/** A declared refusal. */
public final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Declined(String message) {
        super(message);
    }
}
