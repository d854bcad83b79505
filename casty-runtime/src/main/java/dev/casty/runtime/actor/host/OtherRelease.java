package dev.casty.runtime.actor.host;

import dev.casty.spi.ActorType;

/** The version of the application that another process runs. */
public interface OtherRelease {
    /** Stands for the processes that a starting one has yet to hear from, which may have a step anywhere. */
    OtherRelease UNKNOWN = (passed, saga) -> !saga.sagaSteps().isEmpty();

    /**
     * Whether a saga that has passed a step would next run one in this release that the given class lacks.
     *
     * @param passed empty before the first step
     */
    boolean addsStepAfter(String passed, ActorType<?, ?> saga);
}
