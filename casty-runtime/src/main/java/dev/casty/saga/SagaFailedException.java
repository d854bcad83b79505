package dev.casty.saga;

/**
 * The refusal of {@link GetResult} for a saga that has been undone.
 *
 * @since 0.1.0
 */
public final class SagaFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message is the {@linkplain SagaStatus#reason reason}. */
    public SagaFailedException(String message) {
        super(message);
    }
}
