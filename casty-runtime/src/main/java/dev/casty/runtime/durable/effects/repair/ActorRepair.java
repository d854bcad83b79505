package dev.casty.runtime.durable.effects.repair;

import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import java.util.List;

/**
 * A request to apply an action to some effects of one actor.
 *
 * @param effects the effects as they were listed; never empty
 */
public record ActorRepair(RepairAction action, List<EffectReport> effects) {
    public String path() {
        return effects.getFirst().actor();
    }

    /**
     * The outcome of one attempt.
     *
     * @param repaired the number of effects that were changed
     * @param problem why the request has to be repeated; empty if it is finished
     */
    public record Outcome(int repaired, String problem) {
        public static Outcome unfinished(String problem) {
            return new Outcome(0, problem);
        }
    }
}
