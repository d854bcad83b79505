package dev.casty.runtime.durable;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;

/** The state type of an actor that stores no fields, but must still stop replying once another node owns it. */
public final class EmptyStateType extends StateType<Object> {
    private final String name;

    /** Takes the stable name of the actor's class. */
    public EmptyStateType(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Detection detection(int field) {
        throw noSuchField(field);
    }

    @Override
    public void write(Object actor, int field, Packer out) {
        throw noSuchField(field);
    }

    @Override
    public void read(Object actor, int field, Unpacker in) {
        throw noSuchField(field);
    }

    private IllegalArgumentException noSuchField(int field) {
        return new IllegalArgumentException(name + " has no durable field " + field);
    }
}
