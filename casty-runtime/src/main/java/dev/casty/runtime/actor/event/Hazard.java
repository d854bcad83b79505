package dev.casty.runtime.actor.event;

/**
 * A kind of code that {@link Hazards} reports. The component that observes it declares a constant.
 *
 * @param fix tells the developer what to change, without a final period
 */
public record Hazard(String fix) {}
