package dev.casty.runtime.actor.event;

/**
 * A kind of code that {@link Hazards} reports. The component that observes it declares a constant.
 *
 * @param consequence continues a sentence about the actor's class
 * @param fix tells the developer what to change, without a final period
 */
public record Hazard(String consequence, String fix) {
    public Hazard(String fix) {
        this("may lose or duplicate data", fix);
    }
}
