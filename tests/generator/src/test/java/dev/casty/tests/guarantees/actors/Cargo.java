package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Dropped;
import dev.casty.tests.guarantees.execution.Recorder;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation.Carried;
import org.jspecify.annotations.Nullable;

/**
 * The value that travels with an effect. The trace shows whether it keeps its meaning in every release. Each release drops the
 * component that only the other has, because a handler that replaces a stored cargo would otherwise fail.
 */
@Dropped("origin")
record Cargo(int effect, int amount, String text, @Nullable String note) {
    private static final int KILOBYTE = 1_024;

    /** Creates the value of an effect. It is the same each time, so that a repeated request is the same message. */
    static Cargo of(int effect, Recorder recorder) {
        var owner = recorder.effect(effect);
        int length = KILOBYTE * Command.kilobytes(owner.command().body());
        // Only some releases have a note, and a request that is repeated without it would be another message.
        var remark = owner.isRequest() ? null : "unused";
        var word = effect + " ";
        var cargo = new Cargo(effect, 7 * effect, word.repeat(1 + length / word.length()), remark);
        cargo.report(recorder);
        return cargo;
    }

    void report(Recorder recorder) {
        recorder.add(new Carried(recorder.now(), effect, amount, text.length(), text.hashCode()));
    }
}
