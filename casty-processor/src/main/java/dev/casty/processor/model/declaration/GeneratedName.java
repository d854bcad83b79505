package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ClassName;

/** The name of a class to generate, and whether that name is available. If it isn't, the class is not generated. */
public record GeneratedName(ClassName name, State state) {
    public enum State {
        FREE,
        /** A handwritten class, or one generated for another actor, already has the name. */
        TAKEN,
        /** The name is not a valid Java identifier. */
        INVALID
    }

    public boolean isFree() {
        return state == State.FREE;
    }
}
