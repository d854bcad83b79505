package dev.casty.runtime.host;

/** Something that an actor does to the world: sends, asks, replies. It waits until the changes before it are safe. */
public interface Effect {
    /** Returns an effect that runs a task, and that no caller waits for if it is refused. */
    static Effect of(Runnable task) {
        return new Effect() {
            @Override
            public void release() {
                task.run();
            }

            @Override
            public void refuse(String reason, Throwable cause) {}
        };
    }

    /** Lets it happen. */
    void release();

    /**
     * Lets it happen; if that goes wrong, it is refused: whoever wanted it has ended, and can't be told. Throws nothing but errors of
     * the virtual machine.
     */
    default void releaseOrRefuse() {
        try {
            release();
        } catch (VirtualMachineError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            refuse("it could not be sent", e);
        }
    }

    /**
     * It will not happen: whoever waits for it is told.
     *
     * @param reason a clause that says why, such as "its change could not be written"
     * @param cause what was thrown
     */
    void refuse(String reason, Throwable cause);

    /**
     * Whether it may happen before its handler has ended, when that waits for another actor, who may need it. Not a reply:
     * that acknowledges what the handler itself has changed.
     */
    default boolean mayGoAhead() {
        return false;
    }

    /** Whether it does nothing but tell one who waits. */
    default boolean isReply() {
        return false;
    }

    /** Whether any thread may let it happen, without waiting and without running anybody's code: the actor needs no turn for it. */
    default boolean needsNoTurn() {
        return isReply();
    }
}
