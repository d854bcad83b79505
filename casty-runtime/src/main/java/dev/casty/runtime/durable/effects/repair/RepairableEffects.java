package dev.casty.runtime.durable.effects.repair;

import dev.casty.inspect.EffectReport;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Effects of this process that are in no actor's state, but that an operator lists and repairs in the same way. */
public interface RepairableEffects {
    /** Returns whether the effects with this path are among them. */
    boolean includes(String path);

    /** Returns the effects in any order, as those of the given node. */
    List<EffectReport> list(String node);

    /** Makes one attempt at a repair. */
    CompletableFuture<ActorRepair.Outcome> repair(ActorRepair repair);
}
