package dev.casty.processor.model;

import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Value;

/** The {@code @Keyed} annotation of an actor class, if it has one. */
public sealed interface KeyModel {

    record Unkeyed() implements KeyModel {}

    /**
     * The values of the annotation. The key itself consists of the constructor's arguments.
     *
     * @param isDurable whether the class is also {@code @Durable}, even if its state has errors
     * @param hasOnlyArguments whether the class is not durable, and each instance field merely keeps an argument
     */
    record Keyed(Value<String> prefix, Value<DurationText> idle, boolean isDurable, boolean hasOnlyArguments)
            implements KeyModel {}
}
